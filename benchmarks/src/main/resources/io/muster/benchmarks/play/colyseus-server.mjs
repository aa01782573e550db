// Colyseus on Node.js or on Bun. The process prints its port, and ends when its standard input is closed.
// The arguments are the module of the room and, for TLS, the files of a certificate and its key.
import { readFileSync } from 'node:fs';
import { Server } from '@colyseus/core';

const [roomFile, ...tlsFiles] = process.argv.slice(2);
const [cert, key] = tlsFiles.map((file) => readFileSync(file));

async function onNode() {
    const { createServer } = await import('node:https');
    const { WebSocketTransport } = await import('@colyseus/ws-transport');
    const transport = new WebSocketTransport(cert ? { server: createServer({ cert, key }) } : {});
    return { transport, port: () => transport.server.address().port };
}

// The transport has no option for TLS, so the certificate is added to its call of Bun.serve.
async function onBun() {
    const { BunWebSockets } = await import('@colyseus/bun-websockets');
    const { serve } = Bun;
    let listener;
    Bun.serve = (options) => listener = serve(cert ? { ...options, tls: { cert, key } } : options);
    return { transport: new BunWebSockets(), port: () => listener.port };
}

process.stdin.on('end', () => process.exit(0)).resume();
const { transport, port } = await (process.versions.bun ? onBun() : onNode());
const server = new Server({ transport, greet: false, gracefullyShutdown: false });
server.define('arena', (await import(`./${roomFile}`)).default).filterBy(['room']);
await server.listen(0, process.env.ARENA_HOST ?? '127.0.0.1');
console.log(String(port()));
