class CreateShop < ActiveRecord::Migration[6.1]
  def change
    %w[btree_gist citext hstore ltree pg_trgm pgcrypto uuid-ossp].each { |name| enable_extension name }

    create_table :accounts, comment: "Who may buy" do |t|
      t.citext :email, null: false, index: { unique: true }, comment: "Any case"
      t.string :name, limit: 80, default: "it's me", collation: "C"
      t.decimal :balance, precision: 12, scale: 2, default: "0.0", null: false
      t.integer :level, limit: 2, default: -1
      t.string :tags, array: true, default: [], index: { using: :gin }
      t.jsonb :settings, default: {}, index: { using: :gin, opclass: :jsonb_path_ops }
      t.hstore :attributes_by_name, default: { "a" => "b" }
      t.boolean :active, default: true
      t.timestamps
      t.index :name, opclass: :varchar_pattern_ops, comment: "For prefixes"
      t.index :name, name: "accounts_similar", using: :gist, opclass: :gist_trgm_ops
      t.index "lower((name)::text) text_pattern_ops", name: "accounts_lower", where: "active"
      t.check_constraint "balance >= 0", name: "not_overdrawn"
    end

    create_table :products, id: :uuid do |t|
      t.text :title, index: { using: :hash }
      t.money :price, default: "1.50"
      t.float :weight, default: 0.5
      t.binary :picture
      t.ltree :category, index: { using: :gist }
      t.tsvector :words, index: { using: :gin }
      t.json :raw, default: { "a" => 1 }
      t.xml :sheet
      t.bit :flags, limit: 4, default: "0101"
      t.bit_varying :more_flags
      t.point :place
      t.box :extent
      t.integer :sizes, array: true, default: [1, 2]
    end

    create_table :orders do |t|
      t.references :account, null: false, foreign_key: { on_delete: :cascade }
      t.references :product, type: :uuid, foreign_key: { on_update: :restrict, on_delete: :nullify }
      t.references :origin, polymorphic: true
      t.uuid :token, default: -> { "uuid_generate_v4()" }
      t.date :due, default: "2030-01-31"
      t.time :slot, precision: 3
      t.datetime :placed_at, default: -> { "CURRENT_TIMESTAMP" }, index: { using: :brin }
      t.interval :wait, default: "P1D"
      t.daterange :stay
      t.tstzrange :valid
      t.numrange :limits
      t.inet :client, default: "10.0.0.1"
      t.cidr :network
      t.macaddr :device
      t.oid :receipt
      t.serial :position
      t.index %i[account_id placed_at], order: { placed_at: "DESC NULLS LAST" }, unique: true, where: "due IS NOT NULL"
    end

    create_table :regions, primary_key: %i[country code] do |t|
      t.string :country, limit: 2
      t.integer :code
    end
    create_table(:notes, id: :serial) { |t| t.text :body }
    create_table(:coupons, id: :string, primary_key: :code)
    create_join_table(:accounts, :products, column_options: { type: :bigint }) { |t| t.index %i[account_id product_id] }
  end
end
