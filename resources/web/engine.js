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

/** @param {string} packed zlib in base64 */
function inflate(packed) {
    const text = atob(packed);
    const bytes = new Uint8Array(text.length).map((zero, i) => text.charCodeAt(i));
    const Inflater = Reflect.get(self, "DecompressionStream");
    return new Response(new Response(bytes).body?.pipeThrough(new Inflater("deflate")));
}

/** @param {string} packed zlib in base64 */
async function load(packed) {
    const module = await WebAssembly.compile(await inflate(packed).arrayBuffer());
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
            data.calls.unshift(["openPage", await inflate(data.opening).text(), 0]);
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
