// Starts PostGraphile on a loopback port, and prints its GraphQL schema and its answers to the
// operations in requests.graphql. An operation named Refused… must have errors, one named Unmatched…
// may have them, and any other must not.
//
//   node client.cjs FOLDER_WITH_NODE_MODULES MAJOR_VERSION DATABASE_URL
const { once } = require('node:events');
const { readFileSync } = require('node:fs');
const { createServer } = require('node:http');
const { createRequire } = require('node:module');
const { join, resolve } = require('node:path');

const [installed, major, url] = process.argv.slice(2);
const load = createRequire(join(resolve(installed), 'index.js'));
const graphql = load('graphql');
const schemas = ['forum'];

// A request names its member in a header, which stands for a verified token.
function settings(request) {
  const member = request.headers['x-member'];
  return member ? { role: 'postgraphile_visitor', 'jwt.claims.member': member } : {};
}

async function serve(server) {
  if (major === '4') {
    const options = { pgSettings: settings, dynamicJson: true, ignoreRBAC: false, ignoreIndexes: false, disableQueryLog: true };
    server.on('request', load('postgraphile').postgraphile(url, schemas, options));
    return;
  }
  const instance = load('postgraphile').postgraphile({
    extends: [load('postgraphile/presets/v4').makeV4Preset({ dynamicJson: true, ignoreRBAC: false, ignoreIndexes: false })],
    pgServices: [load('postgraphile/adaptors/pg').makePgService({ connectionString: url, schemas })],
    grafserv: { maskError: (error) => error },
    grafast: { context: (context) => ({ pgSettings: settings(context.node.req) }) },
  });
  await instance.getSchema();
  await instance.createServ(load('postgraphile/grafserv/node').grafserv).addTo(server);
}

async function main() {
  const server = createServer();
  await serve(server);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const ask = async (query, headers) => {
    const response = await fetch(`http://127.0.0.1:${server.address().port}/graphql`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
      body: JSON.stringify({ query }),
    });
    return response.json();
  };
  const schema = graphql.buildClientSchema((await ask(graphql.getIntrospectionQuery())).data);
  console.log(graphql.printSchema(graphql.lexicographicSortSchema(schema)));
  let cursor = '';
  for (const operation of graphql.parse(readFileSync(join(__dirname, 'requests.graphql'), 'utf8')).definitions) {
    const name = operation.name.value;
    const query = graphql.print(operation).replace('$cursor', cursor);
    const { data, errors } = await ask(query, name.endsWith('AsVisitor') ? { 'x-member': '2' } : {});
    cursor = JSON.stringify(data ?? null).match(/"endCursor":"([^"]+)"/)?.[1] ?? cursor;
    const messages = errors?.map((error) => error.message);
    console.log(`>>> ${name}\n${JSON.stringify({ data, errors: messages }, null, 1)}`);
    if (!name.startsWith('Unmatched') && name.startsWith('Refused') !== Boolean(errors)) {
      console.error(`${name}: ${messages ?? 'was not refused'}`);
      process.exitCode = 1;
    }
  }
}

// The pools would keep the process alive, so it exits once its output is written.
main()
  .catch((error) => {
    console.error(error);
    process.exitCode = 1;
  })
  .finally(() => process.stdout.write('', () => process.exit()));
