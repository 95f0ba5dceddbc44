// Runs the engine in a worker, so that no run can freeze the page. A message lists calls of the
// functions in engine/web/wasm/platform.cpp. The answer is the result of the last one.

/** @typedef {[name: string, text: string, number?: number]} Call */

/** @type {Record<string, any>} */
let engine = {};

/** The engine reads a clock. It gets no files, no network and no environment. */
function importsFor(/** @type {WebAssembly.Module} */ module) {
    const unsupported = 52;
    const memory = () => new DataView(engine.memory.buffer);
    /** @type {Record<string, (...values: any[]) => number>} */
    const known = {
        clock_time_get(clock, precision, place) {
            memory().setBigUint64(place, BigInt(Math.round(performance.now() * 1e6)), true);
            return 0;
        },
        environ_sizes_get(count, size) {
            [count, size].forEach((place) => memory().setUint32(place, 0, true));
            return 0;
        },
        environ_get: () => 0,
    };
    /** @type {Record<string, WebAssembly.ModuleImports>} */
    const imports = {};
    for (const {module: from, name} of WebAssembly.Module.imports(module)) {
        imports[from] = {...imports[from], [name]: known[name] ?? (() => unsupported)};
    }
    return imports;
}

/** @param {string} text */
const fromBase64 = (text) => Uint8Array.from(atob(text), (each) => each.charCodeAt(0));

/** @param {string} packed as compressToBase85() writes it */
function fromBase85(packed) {
    const text = packed.replaceAll("!", "<").replaceAll("#", "\\");
    const groups = Math.ceil(text.length / 5);
    const view = new DataView(new ArrayBuffer(4 * groups));
    for (let group = 0; group < groups; ++group) {
        let value = 0;
        for (let i = 5 * group; i < 5 * group + 5; ++i) {
            value = 85 * value + (i < text.length ? text.charCodeAt(i) - 40 : 84);
        }
        view.setUint32(4 * group, value);
    }
    return new Uint8Array(view.buffer, 0, text.length - groups);
}

/** @param {BufferSource} bytes in zlib's format */
function inflate(bytes) {
    const Inflater = Reflect.get(self, "DecompressionStream");
    return new Response(new Response(bytes).body?.pipeThrough(new Inflater("deflate")));
}

/** @param {string} packed zlib in base 85 */
async function load(packed) {
    const module = await WebAssembly.compile(await inflate(fromBase85(packed)).arrayBuffer());
    engine = (await WebAssembly.instantiate(module, importsFor(module))).exports;
    engine._initialize();
}

/** @param {Call} call */
function execute([name, text, number]) {
    const bytes = new TextEncoder().encode(text);
    const place = engine.reserveArgument(bytes.length);
    new Uint8Array(engine.memory.buffer).set(bytes, place);
    const begin = engine[name](number);
    const memory = new Uint8Array(engine.memory.buffer);
    return new TextDecoder().decode(memory.subarray(begin, memory.indexOf(0, begin)));
}

/** @typedef {{packed?: string, opening?: string, calls: Call[]}} Work The first has both texts. */

self.onmessage = async (/** @type {MessageEvent<Work>} */ {data}) => {
    let json = "{}";
    let began = 0;
    try {
        if (data.packed) {
            await load(data.packed);
        }
        if (data.opening) {
            data.calls.unshift(["openPage", await inflate(fromBase64(data.opening)).text(), 0]);
        }
        began = performance.now();
        for (const call of data.calls) {
            json = json.startsWith('{"failure"') ? json : execute(call);
        }
    } catch (error) {
        json = JSON.stringify({failure: String(error)});
    }
    self.postMessage({json, took: performance.now() - began});
};
