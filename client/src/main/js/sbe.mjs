// A small SBE codec: it reads an XML schema, and writes and reads the messages of it. It supports what Muster's schemas
// use: fixed fields, arrays of characters, enums, groups and data, little endian.

const primitive = (size, type, convert = Number) => ({
    size,
    read: (view, at) => view['get' + type](at, true),
    write: (view, at, value) => view['set' + type](at, convert(value), true)
});

const PRIMITIVES =
{
    char: primitive(1, 'Uint8'),
    int8: primitive(1, 'Int8'),
    uint8: primitive(1, 'Uint8'),
    int16: primitive(2, 'Int16'),
    uint16: primitive(2, 'Uint16'),
    int32: primitive(4, 'Int32'),
    uint32: primitive(4, 'Uint32'),
    int64: primitive(8, 'BigInt64', BigInt),
    uint64: primitive(8, 'BigUint64', BigInt),
    double: primitive(8, 'Float64')
};

const bytesOf = (view, at, length) => new Uint8Array(view.buffer, view.byteOffset + at, length);
const toBytes = value => typeof value === 'string' ? new TextEncoder().encode(value) : value;
const toText = bytes => new TextDecoder().decode(bytes);

const MESSAGE_BYTES_MAX = 65536;

/** Parses XML into { name, attributes, children, text }; supports only what a schema needs. */
function parseXml(text)
{
    const root = { name: '', attributes: {}, children: [], text: '' };
    const open = [root];
    const tokens = /<!--[\s\S]*?-->|<\?[\s\S]*?\?>|<\/[^>]+>|<([\w:]+)((?:\s+[\w:]+\s*=\s*"[^"]*")*)\s*(\/?)>|[^<]+/g;
    for (const [token, name, attributes, selfClosing] of text.matchAll(tokens))
    {
        if (name)
        {
            const element = { name: name.replace(/^.*:/, ''), attributes: {}, children: [], text: '' };
            for (const [, key, value] of attributes.matchAll(/([\w:]+)\s*=\s*"([^"]*)"/g))
            {
                element.attributes[key] = value;
            }
            open.at(-1).children.push(element);
            if (!selfClosing)
            {
                open.push(element);
            }
        }
        else if (token.startsWith('</'))
        {
            open.pop();
        }
        else if (!token.startsWith('<'))
        {
            open.at(-1).text += token.trim();
        }
    }
    return root.children[0];
}

/** Returns the codec of a field type: { size, read, write }. */
function codecOf(typeName, types)
{
    if (PRIMITIVES[typeName])
    {
        return PRIMITIVES[typeName];
    }
    const type = types.get(typeName);
    if (!type)
    {
        throw new Error(`the schema has no type ${typeName}`);
    }
    return type.name === 'enum' ? enumCodec(type, types) : arrayCodec(type);
}

function enumCodec(type, types)
{
    const wire = codecOf(type.attributes.encodingType, types);
    const numbers = new Map(type.children.map(value => [value.attributes.name, Number(value.text)]));
    const names = new Map([...numbers].map(([name, number]) => [number, name]));
    return {
        size: wire.size,
        read: (b, at) => names.get(wire.read(b, at)) ?? wire.read(b, at),
        write: (b, at, v) => wire.write(b, at, numbers.get(v))
    };
}

function arrayCodec(type)
{
    const length = Number(type.attributes.length ?? 1);
    if (length === 1)
    {
        return PRIMITIVES[type.attributes.primitiveType];
    }
    return {
        size: length,
        read: (b, at) => toText(bytesOf(b, at, length)).replace(/\0+$/, ''),
        write: (b, at, v) => bytesOf(b, at, length).set(toBytes(v || ''))
    };
}

/** Returns the fields with their offsets, the groups and the data of a message or a group. */
function layoutOf(element, types)
{
    const layout = { fields: [], groups: [], data: [], blockLength: 0 };
    for (const child of element.children)
    {
        const { name, type, dimensionType } = child.attributes;
        const sinceVersion = Number(child.attributes.sinceVersion ?? 0);
        if (child.name === 'field')
        {
            const codec = codecOf(type, types);
            layout.fields.push({ name, codec, offset: layout.blockLength });
            layout.blockLength += codec.size;
        }
        else if (child.name === 'group')
        {
            layout.groups.push(
                { name, sinceVersion, max: maxOf(dimensionType, types), layout: layoutOf(child, types) });
        }
        else if (child.name === 'data')
        {
            layout.data.push({ name, sinceVersion, max: maxOf(type, types), isText: type.endsWith('String') });
        }
    }
    return layout;
}

/** Returns the limit of the entries of a group, or of the bytes of data. */
function maxOf(typeName, types)
{
    return Number(types.get(typeName)?.children.find(part => part.attributes.maxValue)?.attributes.maxValue ?? 65534);
}

function checkLimits(layout, values)
{
    for (const part of [...layout.groups, ...layout.data])
    {
        const value = toBytes(values[part.name] ?? []);
        if (value.length > part.max)
        {
            const unit = part.layout ? 'entries' : 'bytes';
            throw new RangeError(`${part.name} may have ${part.max} ${unit}, not ${value.length}`);
        }
        if (part.layout)
        {
            value.forEach(entry => checkLimits(part.layout, entry));
        }
    }
}

function write(buffer, begin, layout, values)
{
    for (const { name, codec, offset } of layout.fields)
    {
        codec.write(buffer, begin + offset, values[name] ?? 0);
    }
    let at = begin + layout.blockLength;
    for (const group of layout.groups)
    {
        const entries = values[group.name] ?? [];
        buffer.setUint16(at, group.layout.blockLength, true);
        buffer.setUint16(at + 2, entries.length, true);
        at += 4;
        for (const entry of entries)
        {
            at = write(buffer, at, group.layout, entry);
        }
    }
    for (const { name } of layout.data)
    {
        const bytes = toBytes(values[name] ?? '');
        buffer.setUint16(at, bytes.length, true);
        bytesOf(buffer, at + 2, bytes.length).set(bytes);
        at += 2 + bytes.length;
    }
    return at;
}

/** Reads with the sender's block length and version, so that messages of earlier and later versions are understood. */
function read(buffer, begin, layout, blockLength, version, values)
{
    for (const { name, codec, offset } of layout.fields)
    {
        values[name] = offset < blockLength ? codec.read(buffer, begin + offset) : undefined;
    }
    let at = begin + blockLength;
    for (const group of layout.groups)
    {
        values[group.name] = [];
        if (group.sinceVersion > version)
        {
            continue;
        }
        const entryLength = buffer.getUint16(at, true);
        const count = buffer.getUint16(at + 2, true);
        at += 4;
        for (let i = 0; i < count; i++)
        {
            const entry = {};
            at = read(buffer, at, group.layout, entryLength, version, entry);
            values[group.name].push(entry);
        }
    }
    for (const { name, sinceVersion, isText } of layout.data)
    {
        if (sinceVersion > version)
        {
            values[name] = isText ? '' : new Uint8Array();
            continue;
        }
        const length = buffer.getUint16(at, true);
        const bytes = bytesOf(buffer, at + 2, length);
        values[name] = isText ? toText(bytes) : bytes.slice();
        at += 2 + length;
    }
    return at;
}

/** The messages of a schema file, written and read by name. */
export class Schema
{
    #id;
    #version;
    #byName = new Map();
    #byTemplate = new Map();

    /** @param {string} xml the text of the schema. */
    constructor(xml)
    {
        const root = parseXml(xml);
        this.#id = Number(root.attributes.id);
        this.#version = Number(root.attributes.version);
        const types = new Map(root.children.filter(child => child.name === 'types')
            .flatMap(group => group.children)
            .map(type => [type.attributes.name, type]));
        for (const element of root.children.filter(child => child.name === 'message'))
        {
            const { name, id } = element.attributes;
            const message = { name, template: Number(id), layout: layoutOf(element, types) };
            this.#byName.set(name, message);
            this.#byTemplate.set(message.template, message);
        }
    }

    /** Returns the bytes of a message with its header. Missing fields are 0. */
    encode(name, values = {})
    {
        const { template, layout } = this.#byName.get(name);
        const buffer = new DataView(new ArrayBuffer(MESSAGE_BYTES_MAX));
        [layout.blockLength, template, this.#id, this.#version].forEach((v, i) => buffer.setUint16(2 * i, v, true));
        return bytesOf(buffer, 0, write(buffer, 8, layout, values)).slice();
    }

    /**
     * Checks the groups and the data of a message, which a session node would refuse as malformed.
     *
     * @param {string} name
     * @param {object} values
     * @throws {RangeError} if one is longer than the schema allows.
     */
    checkLimits(name, values)
    {
        checkLimits(this.#byName.get(name).layout, values);
    }

    /** Decodes a message: returns the values of its fields, and its name as `message`; nothing if it is unknown. */
    decode(bytes)
    {
        const buffer = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
        const [blockLength, template, schemaId, version] = [0, 2, 4, 6].map(at => buffer.getUint16(at, true));
        const message = this.#byTemplate.get(template);
        if (schemaId !== this.#id || !message)
        {
            return {};
        }
        const values = { message: message.name };
        read(buffer, 8, message.layout, blockLength, version, values);
        return values;
    }
}
