// A cart in express-session, whose key is new in each process. Requests that wait for Redis together write back the same old cart.
import { createServer } from 'node:http';
import { RedisStore } from 'connect-redis';
import session from 'express-session';
import { createClient } from 'redis';

const client = createClient({ url: process.env.REDIS_URL, commandOptions: { timeout: 2000 } });
client.on('error', () => {});
await client.connect();
const withSession = session({ store: new RedisStore({ client }), secret: 'test', resave: false, saveUninitialized: false });

createServer((request, response) => withSession(request, response, error => {
  if (error) {
    response.writeHead(503).end();
    return;
  }
  request.session.cart = [...(request.session.cart ?? []), request.url];
  response.end();
})).listen(Number(process.env.PORT), '127.0.0.1');
