// Makes the same seeded choices in the web's engine and in the native one, and compares their lists,
// previews and trace hashes:  node tests/web/walk.mjs build/release/bin build/web/engines

import assert from "node:assert/strict";
import {execFileSync, spawnSync} from "node:child_process";
import {mkdtempSync, readdirSync, rmSync, writeFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {engineOf} from "./engine.mjs";

const [programs, engines] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), "lightcone-walk-"));
const seeds = Math.ceil(8 * Number(process.env.LIGHTCONE_SEEDS || 0.25));
const stepsPerWalk = 40;

/** Returns a function that picks an element of a list. */
function pickerOf(seed) {
    let state = seed;
    return (list) => list[Math.floor((state = state * 48271 % 2147483647) / 7) % list.length];
}

/** Returns what the page shows after each input's frames. */
function follower() {
    const shown = {parts: {}};
    return (frames) => {
        for (const {failure, parts, clock, file} of frames) {
            assert.equal(failure, undefined);
            Object.assign(shown, {clock, parts: {...shown.parts, ...parts}, session: file?.text ?? shown.session});
        }
        return {...shown};
    };
}

async function framesAfter(call, input) {
    await call("takeInput", input);
    const frames = [await call("nextFrame", "", 0)];
    do {
        frames.push(await call("nextFrame", "", 0));
    } while (frames.at(-1).needsTime);
    return frames;
}

async function walk(call, opening, pick) {
    const [inputs, pages, follow] = [[], [], follower()];
    const send = async (input) => {
        inputs.push(input);
        pages.push(follow(await framesAfter(call, input)));
    };
    const offered = (kinds) => pages.at(-1).parts.choices.filter(({kind}) => kinds.test(kind));
    assert.deepEqual(await call("openPage", opening), {});
    for (const input of ["motion 0", "size 900 700", "manual"]) {
        await send(input);
    }
    for (let step = 0; step < stepsPerWalk; ++step) {
        await send(pick(offered(/^(row|chip)/)).input.replace("row", "hover"));
        const commands = offered(/^(command|list)/).flatMap(({input, options}) =>
            options.length > 0 ? options.map(([line]) => `${input} ${line}`) : [input]);
        await send(pick([...Array(10).fill("take"), ...commands.length > 0 ? [pick(commands), pick(commands)] : [], "stepBack", "undo"]));
    }
    await send("save");
    return {inputs, pages};
}

let [walks, previews] = [0, 0];
for (const protocol of readdirSync(engines).filter((name) => name.endsWith(".wasm")).map((name) => name.slice(0, -5))) {
    const call = await engineOf(engines, protocol);
    for (let seed = 1; seed <= seeds; ++seed, ++walks) {
        const opening = JSON.stringify({scenario: `cluster ${protocol} seed=${seed} clients=4\n`});
        const {inputs, pages} = await walk(call, opening, pickerOf(seed));
        const printed = execFileSync(join(programs, "native_player"),
            {input: [opening, ...inputs, ""].join("\n"), encoding: "utf8", maxBuffer: 2 ** 28});
        const native = printed.trim().split("\n").map((line) => JSON.parse(line)).map(follower());
        assert.equal(native.length, pages.length);
        pages.forEach((page, i) => assert.deepEqual(page, native[i], `${protocol}, seed ${seed}: ${inputs.slice(0, i + 1)}`));
        previews += pages.filter(({parts}) => parts.choices?.some(({kind}) => kind === "preview")).length;

        const [{session}, file] = [pages.at(-1), join(folder, "walk.scenario")];
        writeFileSync(file, session);
        const hash = spawnSync(join(programs, "lightcone-cli"), ["run", file], {encoding: "utf8"})
            .stdout.match(/trace (\w{16})\s*$/)[1];
        assert.deepEqual(await call("hashOfTrace", session), {hash}, `${protocol}, seed ${seed}`);
    }
}
assert.ok(walks >= 7 && previews > walks * stepsPerWalk);
console.log(`passed: ${walks} walks with ${previews} previews are the same in both engines`);
rmSync(folder, {recursive: true});
