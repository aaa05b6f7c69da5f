-- Version 27. A read receipt names the final order that it refers to (ordering.Receipt.Order).

ALTER TABLE receipts ADD COLUMN order_tag INTEGER NOT NULL DEFAULT 0;
