#include "engine/real/logs/text/mapping.h"

#include "engine/core/output_file.h"
#include "engine/describe/utf8.h"
#include "engine/real/logs/input/input.h"
#include "engine/real/logs/input/pattern.h"
#include "engine/real/logs/run/clue.h"
#include "engine/real/logs/text/slots.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fstream>

namespace lightcone::real::logs {
namespace {

constexpr std::size_t maxMappingBytes = 1 << 18;
constexpr std::size_t maxMappingLines = 500;

constexpr std::array<Meaning, slotCount> knownMeanings{{
    {"time", "the time"},
    {"node", "the node"},
    {"topic", "the topic"},
    {"text", "the text"},
    {"to", "the receiver"},
    {"from", "the sender"},
    {"peer", "the other end of a message"},
    {"sent", "a marker for a sent message"},
    {"received", "a marker for a received message"},
    {"message", "the message type"},
    {"id", "the message's id"},
    {"clock", "the vector clock"},
    {"started", "a marker for a node start"},
    {"crashed", "a marker for a node crash"},
    {"role", "the role"},
    {"term", "the term"},
    {"vote", "the node that gets the vote"},
    {"leader", "the leader"},
    {"commit", "the commit index"},
    {"lastIndex", "the index of the node's last entry"},
    {"lastTerm", "the term of the node's last entry"},
    {"candidateIndex", "the index of the candidate's last entry"},
    {"candidateTerm", "the term of the candidate's last entry"},
    {"refused", "the node that is refused the vote"},
    {"timedOut", "a marker for an election start"},
    {"seenLeader", ""},
    {"seenWinner", ""},
    {"seenCandidate", ""},
    {"seenTerm", ""},
}};

std::string_view withoutBlanks(std::string_view text)
{
    text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
    return text.substr(0, text.find_last_not_of(" \t\r") + 1);
}

/// Parses one line of a mapping. The column of an error is relative to the line's value.
class MappingLineParser
{
public:
    MappingLineParser(Mapping& mapping, std::string_view word, std::string_view value)
        : m_mapping(mapping)
        , m_word(word)
        , m_value(value)
    {
    }

    Result<void> read()
    {
        if (m_word == "name") {
            m_mapping.name = m_value;
        } else if (m_word == "prefix") {
            m_mapping.nodePrefix = m_value;
        } else if (m_word == "line") {
            return pattern(m_mapping.lines.emplace_back());
        } else if (m_word == "match" || m_word == "guess") {
            m_mapping.rules.push_back({.pattern = {}, .isGuess = m_word == "guess"});
            return pattern(m_mapping.rules.back().pattern);
        } else if (m_word == "cause") {
            return cause();
        } else if (m_word == "ignore") {
            return pattern(m_mapping.ignored.emplace_back());
        } else if (m_word == "run" || m_word == "end") {
            auto& own = m_word == "run" ? m_mapping.run : m_mapping.end;
            return own.empty() ? pattern(own) : expected("one such line; join patterns with |");
        } else if (m_word == "field" || m_word == "guessField") {
            return assignment(m_mapping.fields);
        } else if (m_word == "set") {
            return m_mapping.rules.empty() ? fail("expected a line 'match PATTERN' before 'set'")
                                           : assignment(m_mapping.rules.back().sets);
        } else {
            return setting();
        }
        return {};
    }

private:
    [[nodiscard]] Error expected(std::string_view what) const
    {
        return fail(fmt::format("after '{}', expected {}, found '{}'", m_word, what,
                                describe::utf8Prefix(m_value, 60)),
                    0, 1);
    }

    Result<void> setting()
    {
        if (m_word == "clocks") {
            m_mapping.oneClock = m_value == "one";
            return m_value == "one" || m_value == "own" ? Result<void>() : expected("one or own");
        }
        if (m_word == "judge") {
            m_mapping.checksOnlyLeaders = m_value == "leaders";
            m_mapping.checksRaft = m_value == "raft" || m_value == "leaders";
            return m_mapping.checksRaft || m_value == "no" ? Result<void>()
                                                           : expected("raft, leaders or no");
        }
        if (m_word == "nodes") {
            m_mapping.nearbyNodes = true;
            return m_value == "nearby" ? Result<void>() : expected("nearby");
        }
        if (m_word == "epoch" || m_word == "groups") {
            (m_word == "epoch" ? m_mapping.epoch : m_mapping.groups) = m_value;
            return isMeaningName(m_value) ? Result<void>() : expected("a name");
        }
        if (m_word == "unit") {
            const auto unit = parseDuration(m_value);
            m_mapping.unit = unit ? *unit : Duration{};
            return m_mapping.unit > Duration{} ? Result<void>()
                                               : expected("a duration such as 100us");
        }
        return fail(fmt::format(
            "expected name, line, field, match, guess, guessField, set, cause, ignore, run, end, "
            "prefix, unit, clocks, nodes, groups, epoch or judge, found '{}'",
            describe::utf8Prefix(m_word, 40)));
    }

    Result<void> cause()
    {
        const auto names = std::span(clueNames).subspan(1);
        if (m_mapping.rules.empty()) {
            return fail("expected a line 'match PATTERN' before 'cause'");
        }
        m_mapping.rules.back().cause = m_value;
        return std::ranges::contains(names, m_value)
            ? Result<void>()
            : expected(fmt::format("one of {}", fmt::join(names, ", ")));
    }

    Result<void> pattern(std::string& text)
    {
        text = m_value;
        const auto compiled = text.empty() ? expected("a pattern") : Pattern::compile(text);
        return compiled ? Result<void>() : compiled.error();
    }

    Result<void> assignment(std::vector<MeaningAssignment>& all)
    {
        const auto equals = std::min(m_value.find('='), m_value.size());
        const auto meaning = withoutBlanks(m_value.substr(0, equals));
        const auto value = withoutBlanks(m_value.substr(std::min(equals + 1, m_value.size())));
        if (!isMeaningName(meaning) || value.empty()) {
            return expected(m_word == "set" ? "MEANING = VALUE" : "MEANING = PATH");
        }
        all.push_back({std::string(meaning), std::string(value), m_word == "guessField"});
        return {};
    }

    Mapping& m_mapping;
    std::string_view m_word;
    std::string_view m_value;
};

/// Escapes spaces at the start and end of a pattern, because parseMapping() trims each line.
std::string writtenPattern(std::string pattern)
{
    if (pattern.starts_with(' ')) {
        pattern.replace(0, 1, "[ ]");
    }
    if (pattern.ends_with(' ')) {
        const auto escapes =
            pattern.size() - 2 - pattern.find_last_not_of('\\', pattern.size() - 2);
        pattern.replace(pattern.size() - 1, 1, escapes % 2 == 1 ? "x20" : "[ ]");
    }
    return pattern;
}

} // namespace

std::vector<Meaning> meanings()
{
    std::vector<Meaning> all(knownMeanings.begin(),
                             knownMeanings.begin()
                                 + static_cast<std::ptrdiff_t>(MeaningSlot::SeenLeader));
    all.push_back({groupMeaning, "the Raft group"});
    return all;
}

MeaningSlot slotOf(std::string_view meaning)
{
    meaning = meaning == "host"                       ? "node"
        : meaning == "event"                          ? "text"
        : meaning == "date" || meaning == "timestamp" ? "time"
                                                      : meaning;
    return static_cast<MeaningSlot>(std::ranges::find(knownMeanings, meaning, &Meaning::name)
                                    - knownMeanings.begin());
}

std::string_view nameOf(MeaningSlot slot)
{
    return slot == MeaningSlot::Other ? "" : knownMeanings[static_cast<std::size_t>(slot)].name;
}

bool isMeaningName(std::string_view name)
{
    const auto isPart = [](char letter) {
        return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z')
            || (letter >= '0' && letter <= '9') || letter == '_';
    };
    return !name.empty() && name.size() <= 32 && name.front() > '9'
        && std::ranges::all_of(name, isPart);
}

Result<Mapping> parseMapping(std::string_view text, const std::string& file)
{
    if (text.size() > maxMappingBytes) {
        return Error{"expected a mapping of at most 256 KiB", file};
    }
    Mapping mapping;
    std::size_t used = 0;
    for (std::size_t number = 1; !text.empty(); ++number) {
        const auto whole = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(whole.size() + 1, text.size()));
        const auto line = withoutBlanks(whole);
        if (line.empty() || line.starts_with('#')) {
            continue;
        }
        const auto word = line.substr(0, line.find_first_of(" \t"));
        const auto value = withoutBlanks(line.substr(word.size()));
        const auto read = ++used > maxMappingLines ? fail("expected a mapping of at most 500 lines")
                                                   : MappingLineParser(mapping, word, value).read();
        if (!read) {
            const auto column = read.error().column;
            const auto* from = column != 0 ? value.data() : word.data();
            return Error{read.error().message, file, number,
                         static_cast<std::size_t>(from - whole.data())
                             + std::max<std::size_t>(column, 1)};
        }
    }
    if (mapping.lines.empty() && mapping.fields.empty()) {
        return Error{"expected either 'line PATTERN' for text or 'field MEANING = PATH' for JSON",
                     file};
    }
    return mapping;
}

Result<Mapping> readMapping(const std::string& path)
{
    std::ifstream in(path, std::ios::binary);
    std::string bytes(maxMappingBytes + 1, '\0');
    in.read(bytes.data(), static_cast<std::streamsize>(bytes.size()));
    if (!in.is_open() || in.bad()) {
        return Error{"the file cannot be read", path};
    }
    bytes.resize(static_cast<std::size_t>(in.gcount()));
    if (bytes.size() > maxMappingBytes) {
        return parseMapping(bytes, path);
    }
    const auto input = makeInput(path, std::move(bytes));
    if (input && input->binary) {
        return Error{"expected a mapping, found a binary file", path};
    }
    return input ? parseMapping(input->text, path) : input.error();
}

std::string mappingText(const Mapping& mapping)
{
    std::string text;
    const auto put = [&](std::string_view word, std::string_view value) {
        text += value.empty() ? "" : fmt::format("{} {}\n", word, value);
    };
    put("name", mapping.name);
    for (const auto& form : mapping.lines) {
        put("line", writtenPattern(form));
    }
    for (const auto& field : mapping.fields) {
        put(field.isGuess ? "guessField" : "field", field.meaning + " = " + field.value);
    }
    put("unit", mapping.unit > Duration{} ? toScenarioText(mapping.unit) : "");
    put("prefix", mapping.nodePrefix);
    put("clocks", mapping.oneClock ? "one" : "");
    put("nodes", mapping.nearbyNodes ? "nearby" : "");
    put("groups", mapping.groups);
    put("epoch", mapping.epoch);
    put("judge", !mapping.checksRaft ? "no" : mapping.checksOnlyLeaders ? "leaders" : "");
    put("run", writtenPattern(mapping.run));
    put("end", writtenPattern(mapping.end));
    for (const auto& pattern : mapping.ignored) {
        put("ignore", writtenPattern(pattern));
    }
    text += mapping.rules.empty() ? "" : "\n";
    for (const auto& rule : mapping.rules) {
        put(rule.isGuess ? "guess" : "match", writtenPattern(rule.pattern));
        for (const auto& each : rule.sets) {
            put("  set", each.meaning + " = " + each.value);
        }
        put("  cause", rule.cause);
    }
    return text;
}

Result<void> writeMapping(const Mapping& mapping, const std::string& path)
{
    return writeFile(path, mappingText(mapping));
}

} // namespace lightcone::real::logs
