// Prints a line for each fact about the SDK in ./dist on which a program can rely. A compatible change only adds lines.

import { stdout } from 'node:process';
import ts from 'typescript';

const INDEX = 'dist/index.d.ts';
const program = ts.createProgram([INDEX], { module: ts.ModuleKind.NodeNext, noLib: true, types: [] });
const checker = program.getTypeChecker();
const lines = new Set();
const visited = new Set();

/** Adds a type that is exported, or that an exported type names. */
function addSymbol(named) {
    const symbol = named?.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(named) : named;
    if (symbol?.declarations && !(symbol.flags & ts.SymbolFlags.TypeParameter) && !visited.has(symbol)) {
        visited.add(symbol);
        symbol.declarations.forEach((declaration) => add(symbol.name, declaration));
    }
}

function add(path, node) {
    if (node.members) {
        node.heritageClauses?.flatMap((clause) => clause.types).forEach((base) => add(`${path} extends`, base));
        node.members.filter(isPublic).forEach((member) =>
            add(`${path}.${member.name?.getText() ?? 'new'}${member.questionToken ? '?' : ''}`, member));
    } else if (node.parameters) {
        const required = node.parameters.filter((it) => !it.questionToken).length;
        for (let count = required; count <= node.parameters.length; count++) {
            lines.add(`${path} takes ${count}`);
        }
        node.parameters.forEach((parameter, index) => add(`${path}(${index})`, parameter));
        if (node.type) {
            add(`${path}()`, node.type);
        }
    } else if (node.types) {
        node.types.forEach((part) => add(path, part));
    } else if (node.elements) {
        node.elements.forEach((element, index) => add(`${path}[${index}]`, element));
    } else if (node.typeName ?? node.expression) {
        const name = node.typeName ?? node.expression;
        lines.add(`${path}: ${name.getText()}`);
        addSymbol(checker.getSymbolAtLocation(name));
        node.typeArguments?.forEach((argument, index) => add(`${path}<${index}>`, argument));
    } else if (node.elementType ?? node.type) {
        add(node.elementType ? `${path}[]` : path, node.elementType ?? node.type);
    } else {
        lines.add(`${path}: ${node.getText().replace(/\s+/g, ' ')}`);
    }
}

function isPublic(member) {
    return !member.name?.getText().startsWith('#') &&
        !(ts.getCombinedModifierFlags(member) & ts.ModifierFlags.NonPublicAccessibilityModifier);
}

for (const symbol of checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(INDEX)))) {
    lines.add(`export ${symbol.name}`);
    addSymbol(symbol);
}
stdout.write([...lines].sort().join('\n') + '\n');
