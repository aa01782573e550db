// Reads a map in the JSON format of the editor Tiled. TiledFile.java does the same for the game, and names the cause if
// a map cannot be read.

export interface Contents {
    columns: number;
    rows: number;
    /** Row by row. */
    tiles: { type: string, isSolid: boolean }[];
    spots: { name: string, x: number, y: number }[];
}

interface MapFile {
    infinite?: boolean;
    width: number;
    height: number;
    tilewidth: number;
    layers: Layer[];
    tilesets: (Tileset & { firstgid: number, source?: string })[];
}

interface Layer {
    name: string;
    type: string;
    offsetx?: number;
    offsety?: number;
    compression?: string;
    data?: number[] | string;
    chunks?: { x: number, y: number, width: number, data: number[] | string }[];
    objects?: Contents['spots'];
    layers?: Layer[];
}

interface Tileset {
    /** Tiled 1.9 writes the type as class. */
    tiles?: { id: number, type?: string, class?: string, properties?: { name: string, value: unknown }[] }[];
}

/** The four highest bits of a tile's id flip and rotate its picture. */
const ID_BITS = 0x0fff_ffff;

/** @param load returns the contents of the file NAME.json. */
export async function readTiled(name: string, load: (name: string) => Promise<unknown>): Promise<Contents> {
    const map = await load(name) as MapFile;
    const tilesets = await Promise.all(map.tilesets.map(async set => ({
        ...set.source ? await load(set.source.replace(/\.json$/, '')) as Tileset : set, firstgid: set.firstgid })));
    tilesets.sort((a, b) => b.firstgid - a.firstgid);
    const [ground, spots] = [['tiles', 'tilelayer'], ['spots', 'objectgroup']].map(([wanted, type]) => {
        const layer = flat(map.layers, 0, 0).find(it => it.name === wanted && it.type === type);
        if (!layer) {
            throw new Error(`maps/${name}.json: it needs one ${type} with the name ${wanted}`);
        }
        return layer;
    });

    const chunks = ground.chunks ?? [{ x: 0, y: 0, width: map.width, data: ground.data ?? [] }];
    const cells = (await Promise.all(chunks.map(async ({ x, y, width, data }) =>
        (await gidsOf(data, ground.compression)).map((gid, i) =>
            ({ column: x + i % width, row: y + Math.floor(i / width), gid: gid & ID_BITS })))))
        .flat().filter(({ gid }) => gid !== 0);
    // An infinite map reaches as far as its tiles.
    const [left, columns] = map.infinite ? span(cells.map(({ column }) => column)) : [0, map.width];
    const [top, rows] = map.infinite ? span(cells.map(({ row }) => row)) : [0, map.height];

    const tiles = Array.from({ length: columns * rows }, () => ({ type: 'floor', isSolid: false }));
    for (const { column, row, gid } of cells) {
        const set = tilesets.find(({ firstgid }) => firstgid <= gid);
        const tile = set?.tiles?.find(({ id }) => id === gid - set.firstgid);
        const isSolid = tile?.properties?.find(it => it.name.toLowerCase() === 'solid')?.value === true;
        const type = tile?.type || tile?.class || (isSolid ? 'wall' : 'floor');
        tiles[(row - top) * columns + column - left] = { type, isSolid };
    }
    return { columns, rows, tiles, spots: (spots.objects ?? []).map(spot => ({ name: spot.name.trim(),
        x: spot.x + spots.offsetx - left * map.tilewidth, y: spot.y + spots.offsety - top * map.tilewidth })) };
}

/** Returns the layers of all groups, each with the sum of its offsets. */
function flat(layers: Layer[], x: number, y: number): (Layer & { offsetx: number, offsety: number })[] {
    return layers.flatMap(({ offsetx = 0, offsety = 0, ...layer }) => layer.layers ?
        flat(layer.layers, x + offsetx, y + offsety) : { ...layer, offsetx: x + offsetx, offsety: y + offsety });
}

/** Returns the lowest value, and the count up to the highest. */
function span(values: number[]): [number, number] {
    const lowest = values.reduce((a, b) => Math.min(a, b));
    return [lowest, values.reduce((a, b) => Math.max(a, b)) - lowest + 1];
}

async function gidsOf(data: number[] | string, compression = ''): Promise<number[]> {
    if (typeof data !== 'string') {
        return data;
    }
    const packed = new Blob([Uint8Array.from(atob(data), letter => letter.charCodeAt(0))]).stream();
    const plain = compression ?
        packed.pipeThrough(new DecompressionStream(compression === 'gzip' ? 'gzip' : 'deflate')) : packed;
    const bytes = new DataView(await new Response(plain).arrayBuffer());
    return Array.from({ length: bytes.byteLength / 4 }, (_, i) => bytes.getUint32(4 * i, true));
}
