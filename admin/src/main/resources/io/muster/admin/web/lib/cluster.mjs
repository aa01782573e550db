// Queries about the latest state of the cluster.

import { hasRole, isLive, read, world } from './api.mjs';
import { nameOf } from './names.mjs';

export const masters = () => world.cluster.processes.filter(process => process.kind === 'master');
export const processOf = name => world.cluster.processes.find(process => process.name === name);
export const isDown = process => ['down', 'unreachable'].includes(process.state);
export const isInService = process => ['up', 'leader', 'follower'].includes(process.state);
export const isActive = operation => ['running', 'paused'].includes(operation.state);
export const activeOperations = () => world.cluster.operations.filter(isActive);
export const nodeName = id => world.cluster.processes.find(node => node.id === id)?.name ?? `node-${id}`;
export const lagOf = (master, key = 'applied_position') => Math.max(0, world.cluster.position - master.status[key]);

/** Returns all processes but the masters. Those that need attention come first. */
export const nodes = () => world.cluster.processes.filter(process => process.kind !== 'master')
    .sort((a, b) => isDown(b) - isDown(a) || isInService(a) - isInService(b));

export const isLoneServer = () => world.cluster.isServer && masters().length === 1;

const hasPeer = name => nodes().some(node => node.name !== name && node.kind === processOf(name)?.kind);

/** False for an action that this form of cluster always refuses, so that no page shows its button. */
export function isOffered(action, target)
{
    if (['start', 'stop', 'restart', 'replace', 'replaceMaster', 'drill'].includes(action))
    {
        return !world.cluster.isServer && !processOf(target)?.joined;
    }
    return ['promote', 'demote'].includes(action) ? masters().length > 1 :
        action !== 'drain' || !isLoneServer() || hasPeer(target);
}

/** The log knows nodes by their ids only. */
export const targetOf = operation => operation.target.replace(/^node-(\d+)$/, (_, id) => nodeName(Number(id)))
    .replace(/^account-(\d+)$/, (target, id) => nameOf(id) ?? target);
export const titleOf = operation => `${operation.kind} ${targetOf(operation)}`.trim();

/** Returns the reason why an action that needs a role is not available, or null. */
export function obstacle(role)
{
    if (role && !hasRole(role))
    {
        return `Your role is ${world.caller.role}; this needs ${role.replace('|', ' or ')}.`;
    }
    return role && !isLive() ? 'This page is not live.' : null;
}

/** Returns the events that the admin process has observed together with operations, newest first. */
export function events(operations = world.cluster.operations)
{
    const ofOperations = operations.map(operation => ({
        kind: { drill: 'fault', roll: 'deploy' }[operation.kind] ?? 'operation',
        text: titleOf(operation),
        detail: `${operation.name}, ${operation.state}`,
        timeMs: operation.beganMs,
        position: operation.position
    }));
    return [...read('/v1/timeline').data?.items ?? [], ...ofOperations].sort((a, b) => b.timeMs - a.timeMs);
}

/** Describes the games that the masters have counted for an operation, if there are any. */
export const gameCounts = ({ gamesEnded, gamesMoved, gamesFinished }) => gamesEnded + gamesMoved + gamesFinished > 0 &&
    `games: ${gamesEnded} ended, ${gamesMoved} moved, ${gamesFinished} finished by themselves`;
