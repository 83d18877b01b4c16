# Does what db:migrate, db:rollback, db:schema:dump and db:schema:load do, on the server that
# PGHOST, PGPORT and PGUSER name, and leaves the dumps in the folder that is its argument.
require "active_record"
require "erb"
require "pg"

Tasks = ActiveRecord::Tasks::DatabaseTasks
FOLDER = ARGV.fetch(0)
ActiveRecord::Migration.verbose = false
ENV["VERBOSE"] = "false"

def in_new_database(name)
  config = ActiveRecord::DatabaseConfigurations::HashConfig.new(
    "test", "primary",
    adapter: "postgresql", host: ENV.fetch("PGHOST"), port: ENV.fetch("PGPORT"),
    username: ENV.fetch("PGUSER"), database: name, encoding: "unicode"
  )
  Tasks.purge(config)
  yield config
  Tasks.drop(config)
end

def dump_schema(name)
  File.open(File.join(FOLDER, name), "w") do |file|
    ActiveRecord::SchemaDumper.dump(ActiveRecord::Base.connection, file)
  end
  # The dumper reports a table that it cannot read in a comment, and goes on.
  abort "#{name} lacks a table" if File.read(File.join(FOLDER, name)).include?("Could not dump")
end

def dump_structure(config, name)
  path = File.join(FOLDER, name)
  Tasks.structure_dump(config, path)
  # These lines hold a random key, and the name of the server's build.
  File.write(path, File.read(path).gsub(/^(\\(un)?restrict|-- Dumped from) .*\n/, ""))
end

def use_models
  account = Class.new(ActiveRecord::Base) { self.table_name = "accounts" }
  row = account.create!(email: "Ann@example.com", tags: %w[a b], settings: { "theme" => "dark" })
  account.upsert_all([{ email: "ann@example.com", balance: 5, created_at: row.created_at,
                        updated_at: row.updated_at }], unique_by: :email)
  found = account.lock.where("tags @> ARRAY[?]::varchar[]", "a").pluck(:balance, :settings, :level)
  File.write(File.join(FOLDER, "rows.txt"), "#{found.inspect}\n")
end

in_new_database("rails_migrated") do |config|
  migrations = ActiveRecord::MigrationContext.new(File.join(__dir__, "migrate"), ActiveRecord::SchemaMigration)
  migrations.migrate(2)
  migrations.migrate(0)
  migrations.migrate(2)
  use_models
  dump_schema("schema.rb")
  # schema.rb cannot express what the last migration creates.
  migrations.migrate
  dump_structure(config, "structure.sql")
end

in_new_database("rails_from_schema") do
  load File.join(FOLDER, "schema.rb")
  dump_schema("schema-again.rb")
end

in_new_database("rails_from_structure") do |config|
  Tasks.structure_load(config, File.join(FOLDER, "structure.sql"))
  dump_structure(config, "structure-again.sql")
end
