// Runs each shipped simulated lesson in the web's engine and in the command line, and compares the
// hashes of their traces:  node tests/web/hashes.mjs build/release/bin/lightcone-cli build/web/engines

import assert from "node:assert/strict";
import {spawnSync} from "node:child_process";
import {readFileSync, readdirSync} from "node:fs";
import {join} from "node:path";
import {fileURLToPath} from "node:url";
import {engineOf} from "./engine.mjs";

const resources = fileURLToPath(new URL("../../resources", import.meta.url));
const [cli, engines] = process.argv.slice(2);

const scenarios = join(resources, "scenarios");
const lessons = readdirSync(scenarios, {withFileTypes: true}).filter((each) => each.isDirectory())
    .flatMap(({name}) => readdirSync(join(scenarios, name)).map((each) => join(scenarios, name, each)))
    .filter((file) => file.endsWith(".scenario"))
    .map((file) => ({file, text: readFileSync(file, "utf8")}));
const protocols = readdirSync(join(resources, "../engine/protocols"), {withFileTypes: true})
    .filter((each) => each.isDirectory()).map(({name}) => name);

let count = 0;
for (const protocol of protocols) {
    const call = await engineOf(engines, protocol);
    for (const {file, text} of lessons.filter((each) => each.text.match(/^cluster (\w+)/m)[1] === protocol)) {
        const native = spawnSync(cli, ["run", file], {encoding: "utf8"}).stdout.match(/trace (\w{16})\s*$/)[1];
        assert.deepEqual(await call("hashOfTrace", text), {hash: native}, file);
        ++count;
    }
}
assert.ok(count > 100);
console.log(`passed: ${count} lessons of ${protocols.length} protocols have the native trace hash`);
