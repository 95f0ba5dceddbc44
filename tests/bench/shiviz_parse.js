// node shiviz_parse.js CHECKOUT SAMPLE
// Prints the milliseconds of processor time that ShiViz needs from the text of one of its samples to
// its graphs, without drawing them. It loads ShiViz' own sources from the checkout.
/* global LogParser, ModelGraph, NamedRegExp */
const fs = require("fs");
const vm = require("vm");

const [checkout, sample] = process.argv.slice(2);
const read = (path) => fs.readFileSync(`${checkout}/${path}`, "utf8");
const sources = ["util/exception", "util/util", "util/regexp", "graph/abstractGraph",
    "graph/abstractNode", "graph/graphEvent", "model/logEvent", "model/vectorTimestamp",
    "model/modelNode", "model/modelGraph", "model/parser"];
vm.runInThisContext(sources.map((name) => read(`js/${name}.js`)).join("\n"));

const link = read("index.html").split("\n").find((line) => line.includes(`data-log="${sample}"`));
const attribute = (name) => (link.match(new RegExp(`${name}=(["'])(.*?)\\1[ >]`)) || [])[2];
const delimiter = attribute("data-delimiter");
const text = read(`log/${sample}`);

const begin = process.cpuUsage();
const parser = new LogParser(text, delimiter ? new NamedRegExp(delimiter, "m") : null,
    new NamedRegExp(attribute("data-parser"), "m"));
for (const label of parser.getLabels()) {
    new ModelGraph(parser.getLogEvents(label));
}
const used = process.cpuUsage(begin);
console.log((used.user + used.system) / 1000);
