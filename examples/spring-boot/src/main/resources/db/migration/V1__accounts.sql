CREATE TABLE account (
    id      uuid PRIMARY KEY,
    owner   text NOT NULL,
    balance bigint NOT NULL CHECK (balance >= 0)
);
