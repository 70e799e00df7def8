create table if not exists rooms (device text primary key, room text not null);
