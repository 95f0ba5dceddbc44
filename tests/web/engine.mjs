// The WebAssembly engine of playable pages under Node.

import assert from "node:assert/strict";
import {readFileSync} from "node:fs";
import {join} from "node:path";
import {deflateSync} from "node:zlib";

/** Encodes the bytes as a playable page stores its engine. */
function toBase85(bytes) {
    const padding = -bytes.length & 3;
    const padded = Buffer.concat([bytes, Buffer.alloc(padding)]);
    const digits = Buffer.alloc(padded.length / 4 * 5);
    for (let i = 0; i < digits.length; ++i) {
        digits[i] = 40 + Math.floor(padded.readUInt32BE(4 * Math.floor(i / 5)) / 85 ** (4 - i % 5)) % 85;
    }
    return digits.toString("latin1", 0, digits.length - padding).replaceAll("<", "!").replaceAll("\\", "#");
}

/** The page's own worker. Returns a function that makes one call. */
export async function engineOf(engines, protocol) {
    let answer;
    const worker = {DecompressionStream, postMessage: ({json}) => (answer = JSON.parse(json))};
    new Function("self", readFileSync(new URL("../../resources/web/engine.js", import.meta.url), "utf8"))(worker);
    const packed = toBase85(deflateSync(readFileSync(join(engines, `${protocol}.wasm`)), {level: 1}));
    await worker.onmessage({data: {packed, calls: []}});
    assert.deepEqual(answer, {});
    return async (...call) => {
        await worker.onmessage({data: {calls: [call]}});
        return answer;
    };
}
