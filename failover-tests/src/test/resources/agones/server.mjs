// An engine server that knows only the SDK of Agones. It makes each call, and prints the outcomes.

import AgonesSDK from '@google-cloud/agones-sdk';

const sdk = new AgonesSDK();
const reached = test => new Promise((resolve, reject) => sdk.watchGameServer(it => test(it) && resolve(it), reject));
const annotation = (server, key) => new Map(server.objectMeta.annotationsMap).get(key);

await sdk.connect();
setInterval(() => sdk.health(), 500);
await sdk.setLabel('map', 'dust');
await sdk.setAnnotation('motto', 'grüße');
await sdk.reserve(1);
const { objectMeta, status } = await sdk.getGameServer();
console.log(status.state, new Map(objectMeta.labelsMap).get('agones.dev/sdk-map'),
    annotation({ objectMeta }, 'agones.dev/sdk-motto'), String(status.portsList[0].port) === process.argv[2]);
await sdk.beta.getCounterCount('kills').catch(error => console.log('beta', error.code));
await sdk.ready();

const seated = await reached(it => annotation(it, 'muster/players')?.includes('seated'));
console.log(seated.status.state, JSON.parse(annotation(seated, 'muster/players'))[0].name);
await sdk.allocate();
await reached(it => JSON.parse(annotation(it, 'muster/instance')).isOver);
process.on('SIGTERM', () =>
{
    console.log('ended');
    process.exit();
});
await sdk.shutdown();
