class ChangeShop < ActiveRecord::Migration[6.1]
  disable_ddl_transaction!

  def change
    rename_table :notes, :remarks
    rename_column :accounts, :name, :full_name
    rename_index :accounts, "accounts_similar", "accounts_alike"
    add_reference :remarks, :order, index: { algorithm: :concurrently }
    add_foreign_key :remarks, :orders, validate: false
    add_column :orders, :coupon_code, :string
    add_foreign_key :orders, :coupons, column: :coupon_code, primary_key: :code, name: "uses_coupon"
    add_check_constraint :orders, "position > 0 AND origin_id IN (1, 2)", name: "plausible", validate: false
    change_column_default :accounts, :level, from: -1, to: 3
    change_column_null :products, :title, false, "untitled"
    change_column_comment :orders, :due, from: nil, to: "The last day"
    change_table_comment :remarks, from: nil, to: "Free text"
    remove_column :products, :picture, :binary
    reversible do |direction|
      direction.up { change_column :remarks, :body, :string, limit: 500, default: "" }
      direction.down { change_column :remarks, :body, :text }
    end
  end
end
