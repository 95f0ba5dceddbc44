#include "engine/search/experiment/design.h"

#include "engine/core/ascii.h"
#include "engine/describe/words.h"
#include "engine/faults/actions/word_reader.h"
#include "engine/faults/network/link_model.h"
#include "engine/scenario/parser/parser.h"
#include "engine/trace/formats/stored_settings.h"

#include <charconv>
#include <fmt/format.h>
#include <set>

namespace lightcone::search::experiment {
namespace {

using faults::actions::WordReader;

constexpr std::string_view leftOutComment = "not transferable:";
constexpr std::string_view delayedComment = "delayed by 2 s, so that slower settings have started";

/// Removes the first value and its comma from `list`, and returns the value; empty if there is
/// none.
std::string takeValue(std::string_view& list)
{
    list = faults::network::trimmed(list);
    std::string value;
    std::size_t wrongAt = 0;
    const bool isQuoted = list.starts_with('"');
    list.remove_prefix(isQuoted ? describe::readQuoted(list, value, wrongAt) : 0);
    const auto end = std::min(list.find(','), list.size());
    const auto bare = faults::network::trimmed(list.substr(0, end));
    list.remove_prefix(std::min(end + 1, list.size()));
    return !isQuoted ? std::string(bare) : bare.empty() ? value : std::string();
}

/// Gives each number without a unit the next time unit in the list. For example, "75, 150 ms"
/// becomes 75ms and 150ms.
void shareUnit(std::vector<std::string>& values)
{
    std::string unit;
    for (auto value = values.rbegin(); value != values.rend(); ++value) {
        const auto digits = std::min(value->find_first_not_of("0123456789."), value->size());
        const std::string own(faults::network::trimmed(std::string_view(*value).substr(digits)));
        if (digits > 0 && (own.empty() || faults::actions::isTimeUnit(own))) {
            unit = own.empty() ? unit : own;
            *value = value->substr(0, digits) + unit;
        }
    }
}

void readVariation(WordReader& words, ExperimentDesign& design)
{
    const auto rest = words.readUpTo(words.count(), "a setting and its values, such as nodes=3,5");
    std::string_view list = rest.text;
    const auto equals = list.find('=');
    Variation variation{
        std::string(faults::network::trimmed(list.substr(0, equals))), {}, rest.position()};
    if (equals == std::string_view::npos || !faults::actions::isName(variation.key)) {
        words.throwError("expected a setting and its values, such as nodes=3,5", rest.position());
    }
    auto& values = variation.values;
    for (list.remove_prefix(equals + 1); values.empty() || !list.empty();) {
        const auto where = rest.positionAt(rest.text.size() - list.size());
        if (values.emplace_back(takeValue(list)).empty()) {
            words.throwError("expected comma-separated values", where);
        }
    }
    shareUnit(values);
    if (std::set(values.begin(), values.end()).size() < values.size()) {
        words.throwError("expected each value once", rest.position());
    }
    if (design.variations.size() == maxVariations
        || std::ranges::contains(design.variations, variation.key, &Variation::key)) {
        words.throwError("expected one or two different settings to vary", rest.position());
    }
    design.variations.push_back(std::move(variation));
}

void readSeeds(WordReader& words, ExperimentDesign& design)
{
    design.seedsLocation = words.sourcePosition();
    const auto word = words.peek();
    const auto read = std::from_chars(word.data(), word.data() + word.size(), design.seeds);
    if (read.ec != std::errc() || read.ptr != word.data() + word.size() || design.seeds == 0
        || design.seeds > maxRuns) {
        words.throwExpected(fmt::format("a number of seeds from 1 to {}", maxRuns));
    }
    words.take("a number");
}

void readMeasure(WordReader& words, ExperimentDesign& design)
{
    if (words.takeIf("from")) {
        design.from = words.readDuration("a time such as 2s");
        if (design.from < Duration::zero()) {
            words.throwError("expected a time of 0s or later", words.sourcePosition(1));
        }
        return;
    }
    auto& chosen = design.measure;
    if (!chosen.name.empty()) {
        words.throwError("expected one measure, found a second", words.sourcePosition());
    }
    chosen.takesMean = words.takeIf("mean");
    chosen.location = words.sourcePosition();
    chosen.name = words.take("a measure such as p99");
    if (!words.atEnd()) {
        chosen.query = words.readUpTo(words.count(), "a query");
    }
    // "p99<50ms" is read as one word, so split it into the measure and the bound.
    if (const auto sign = chosen.name.find_first_of("<>"); sign != std::string::npos && sign > 0) {
        chosen.query.text = chosen.name.substr(sign) + chosen.query.text;
        chosen.name.resize(sign);
    }
}

/// Reads the settings that identify a case, such as "nodes=3 preVote=true".
std::vector<Setting> readCase(WordReader& words)
{
    std::vector<Setting> settings;
    do {
        settings.push_back(words.readSetting("a varied value such as nodes=3"));
    } while (!words.atEnd() && words.peek() != "than");
    return settings;
}

Expectation readExpectation(WordReader& words)
{
    Expectation expectation{words.logicalLine().source.text, words.logicalLine().source.position()};
    const auto oneOf = [&](std::initializer_list<std::string_view> known, const char* expected) {
        if (!std::ranges::contains(known, words.peek())) {
            words.throwExpected(expected);
        }
        return words.take(expected);
    };
    words.take("result");
    expectation.statistic =
        oneOf({"median", "mean", "worst", "better"}, "median, mean, worst or better");
    if (expectation.statistic == "better") {
        expectation.with = readCase(words);
        words.take("'than'");
        expectation.than = readCase(words);
        return expectation;
    }
    expectation.relation = oneOf({"<", "<=", "==", ">=", ">"}, "<, <=, ==, >= or >");
    expectation.figure = words.take("a value such as 500ms");
    if (words.takeIf("with")) {
        expectation.with = readCase(words);
    }
    return expectation;
}

void readDesignLine(faults::actions::LogicalLine sentence, ExperimentDesign& design)
{
    WordReader words(sentence);
    const auto verb = words.take("a keyword");
    if (verb == "if") {
        const auto only = words.readSetting("a varied value such as down=2");
        const auto taken = static_cast<std::ptrdiff_t>(words.wordIndex());
        words.take("a line");
        sentence.words.erase(sentence.words.begin(), sentence.words.begin() + taken);
        design.lines.push_back(
            {scenario::parser::parseLogicalLine(sentence, design.cluster.protocol), only});
        return;
    }
    if (verb == "vary") {
        readVariation(words, design);
    } else if (verb == "seeds") {
        readSeeds(words, design);
    } else if (verb == "measure") {
        readMeasure(words, design);
    } else if (verb == "published") {
        design.published.push_back({std::string(words.take("a value such as 475ms")),
                                    words.readQuotedText("its source"),
                                    words.takeIf("with") ? readCase(words) : std::vector<Setting>(),
                                    sentence.source.position()});
    } else {
        design.expectations.push_back(readExpectation(words));
    }
    words.expectEnd();
}

/// Drops the retired settings from the cluster line and from the variations, together with the
/// lines that refer to them.
void dropRetiredSettings(ExperimentDesign& design)
{
    auto& dropped = design.retiredSettings;
    const auto drops = [&](const auto& setting) {
        const bool isRetired =
            trace::formats::isRetiredSetting(design.cluster.protocol, setting.key);
        if (isRetired && !std::ranges::contains(dropped, setting.key)) {
            dropped.push_back(setting.key);
        }
        return isRetired;
    };
    std::erase_if(design.cluster.settings, drops);
    std::erase_if(design.variations, drops);
    std::erase_if(design.lines,
                  [&](const RunLine& each) { return each.condition && drops(*each.condition); });
    std::erase_if(design.published, [&](const PublishedValue& each) {
        return std::ranges::any_of(each.with, drops);
    });
    std::erase_if(design.expectations, [&](const Expectation& each) {
        return std::ranges::any_of(each.with, drops) || std::ranges::any_of(each.than, drops);
    });
}

} // namespace

Result<ExperimentDesign> parseDesign(std::string_view text, const std::string& file)
{
    const auto parsed = scenario::parser::parseScenario(text, file);
    const auto all = parsed ? faults::actions::splitLogicalLines(parsed->text) : parsed.error();
    if (!all) {
        return all.error();
    }
    ExperimentDesign design{file, parsed->title, parsed->summary, parsed->cluster};
    for (const auto& line : parsed->lines) {
        design.lines.push_back({line});
    }
    for (const auto& comment : all->laterComments) {
        design.isDelayed = design.isDelayed || comment.text == delayedComment;
        if (const std::string_view words = comment.text; words.starts_with(leftOutComment)) {
            design.leftOut.emplace_back(
                faults::network::trimmed(words.substr(leftOutComment.size())));
        }
    }
    try {
        for (const auto& sentence : parsed->experiment) {
            readDesignLine(sentence, design);
        }
    } catch (Error& error) {
        error.file = file;
        return error;
    }
    std::ranges::stable_sort(design.lines, {},
                             [](const RunLine& each) { return each.line.position.line; });
    dropRetiredSettings(design);
    return design;
}

Result<void> addLine(ExperimentDesign& design, const std::string& line)
{
    auto read = faults::actions::splitLogicalLines(line);
    if (!read || read->lines.size() != 1) {
        return fail(read ? "expected one line" : read.error().message);
    }
    try {
        read->lines.front().source.segments = {{0, noLocation}};
        readDesignLine(read->lines.front(), design);
        dropRetiredSettings(design);
        return {};
    } catch (const Error& error) {
        return fail(error.message);
    }
}

std::string valuesText(const std::vector<std::string>& values)
{
    const auto isPlain = [](unsigned char c) {
        return ascii::isAlnum(c) || c == '.' || c == '%' || c == '/';
    };
    std::string text;
    for (const auto& value : values) {
        text += (text.empty() ? "" : ", ")
            + (std::ranges::all_of(value, isPlain) ? value : describe::quoted(value));
    }
    return text;
}

std::string textOf(const ExperimentDesign& design)
{
    std::string text;
    for (const auto& comment : {design.title, design.summary}) {
        text += comment.empty() ? "" : "# " + comment + "\n";
    }
    text += toText(design.cluster) + "\n";
    for (const auto& each : design.lines) {
        if (!each.isProposed || design.takesProposal) {
            text += (each.condition
                         ? "if " + faults::actions::toText(std::vector{*each.condition}) + " "
                         : "")
                + toText(each.line) + "\n";
        }
    }
    for (const auto& act : design.leftOut) {
        text += fmt::format("# {} {}\n", leftOutComment, act);
    }
    text += design.isDelayed ? fmt::format("# {}\n\n", delayedComment) : "\n";
    for (const auto& variation : design.variations) {
        text += fmt::format("vary {}={}\n", variation.key, valuesText(variation.values));
    }
    const auto& chosen = design.measure;
    text += fmt::format("seeds {}\nmeasure {}{}{}\n", design.seeds, chosen.takesMean ? "mean " : "",
                        chosen.name, chosen.query.text.empty() ? "" : " " + chosen.query.text);
    if (design.from > Duration::zero()) {
        text += "measure from " + toScenarioText(design.from) + "\n";
    }
    for (const auto& each : design.published) {
        text += fmt::format("published {} {}{}\n", each.figure, describe::quoted(each.source),
                            each.with.empty() ? "" : " with " + faults::actions::toText(each.with));
    }
    for (const auto& each : design.expectations) {
        text += each.text + "\n";
    }
    return text;
}

void assignSetting(std::vector<Setting>& settings, const std::string& key, const std::string& value)
{
    const auto given = std::ranges::find(settings, key, &Setting::key);
    (given == settings.end() ? settings.emplace_back() : *given) = {key, value, noLocation,
                                                                    noLocation};
}

std::string valueOf(const std::vector<Setting>& settings, std::string_view key)
{
    const auto given = std::ranges::find(settings, key, &Setting::key);
    return given == settings.end() ? std::string() : given->value;
}

} // namespace lightcone::search::experiment
