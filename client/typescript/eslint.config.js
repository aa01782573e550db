import js from '@eslint/js';
import ts from 'typescript-eslint';

export default ts.config(
    { ignores: ['dist', 'src/generated'] },
    js.configs.recommended,
    ts.configs.recommended,
    { rules: { 'max-len': ['error', 120], 'no-undef': 'off' } });
