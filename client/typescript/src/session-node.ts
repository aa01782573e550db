// The address of a session node, and the end of a socket to it.

export interface SessionNode {
    nodeId: number;
    url: string;
}

export type LocatedNode = SessionNode & { region?: string };

/** Closes a socket without any further event. */
export function drop(socket: WebSocket | undefined): void {
    if (socket) {
        const ignore = (): void => undefined;
        Object.assign(socket, { onopen: null, onmessage: null, onerror: ignore, onclose: null }).close();
    }
}
