-- Each new payment becomes a deposit, in the transaction of its insert.
create table payment (id bigint primary key, customer text not null, cents bigint not null);

-- With the rights of its owner, the trigger also serves a role that may only insert.
create function payment_to_account() returns trigger language plpgsql
security definer set search_path from current as $$
begin
  perform talma_send('account', new.customer, 'Deposit', jsonb_build_object('cents', new.cents));
  return null;
end $$;

revoke all on function payment_to_account from public;

create trigger payment_to_account after insert on payment
for each row execute function payment_to_account();
