-- Each new payment becomes a deposit, in the transaction of its insert.
create table payment (id bigint primary key, customer text not null, cents bigint not null);

create function payment_to_account() returns trigger language plpgsql as $$
begin
  perform talma_send('account', new.customer, 'Deposit', jsonb_build_object('cents', new.cents));
  return null;
end $$;

create trigger payment_to_account after insert on payment
for each row execute function payment_to_account();
