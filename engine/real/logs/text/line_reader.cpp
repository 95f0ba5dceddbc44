#include "engine/real/logs/text/line_reader.h"

#include "engine/real/logs/input/json_line.h"

#include <algorithm>
#include <bit>

namespace lightcone::real::logs {
namespace {

constexpr std::size_t maxFurtherLines = 31;

/// Counts the "\n" escapes in the pattern that are outside character classes.
std::size_t lineEndsIn(std::string_view pattern)
{
    std::size_t count = 0;
    bool inClass = false;
    for (std::size_t at = 0; at < pattern.size(); ++at) {
        inClass = pattern[at] == '[' || (inClass && pattern[at] != ']');
        if (pattern[at] == '\\' && ++at < pattern.size()) {
            count += pattern[at] == 'n' && !inClass ? 1 : 0;
        }
    }
    return std::min(count, maxFurtherLines);
}

const char* endOfView(std::string_view text)
{
    return text.data() + text.size();
}

/// Returns true if the pattern expects whitespace between JSON tokens.
bool spellsJsonBlanks(std::string_view pattern)
{
    constexpr std::array<std::string_view, 6> parts{"\": ", "\":\\s", "\":.",
                                                    "\" :", ", \"",   ",\\s"};
    return std::ranges::any_of(parts,
                               [&](auto part) { return pattern.find(part) != pattern.npos; });
}

/// Drops guessed values that lie inside the line's timestamp. Digits of a timestamp are never a
/// node or a term, whatever word precedes them.
void forgetGuessesInStamp(ParsedLine& line)
{
    const auto stamp = line[MeaningSlot::Time];
    const std::less<const char*> precedes;
    for (auto left = line.guessedSlots; left != 0; left &= left - 1) {
        const auto slot = static_cast<MeaningSlot>(std::countr_zero(left));
        const auto* value = line[slot].data();
        if (slot != MeaningSlot::Time && !precedes(value, stamp.data())
            && precedes(value, endOfView(stamp)) && stamp.find(':') != stamp.npos) {
            line.filledSlots &= ~(1U << static_cast<unsigned>(slot));
            line.guessedSlots &= line.filledSlots;
        }
    }
}

/// Returns which of the slots that a guessed rule has filled are uncertain. If one phrase gives
/// both role and term, as in "became leader for term 7", the term is the node's own and is certain.
/// Campaigns are an exception, because they may name the next term in advance.
std::uint32_t guessesAmong(std::uint32_t slots, const ParsedLine& line)
{
    constexpr auto term = 1U << static_cast<unsigned>(MeaningSlot::Term);
    constexpr auto both = term | 1U << static_cast<unsigned>(MeaningSlot::Role);
    return (slots & both) == both && !line.has(MeaningSlot::TimedOut) ? slots & ~term : slots;
}

} // namespace

std::string inLowerCase(std::string_view text)
{
    std::string lower(text);
    for (auto& letter : lower) {
        letter = letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
    }
    return lower;
}

std::optional<RaftRole> raftRoleIn(std::string_view written)
{
    auto word = inLowerCase(written);
    std::erase_if(word, [](char letter) { return letter == '-' || letter == '_'; });
    word.erase(0, word.starts_with("state") ? 5 : word.starts_with("role") ? 4 : 0);
    return word == "follower"    ? std::optional(RaftRole::Follower)
        : word == "precandidate" ? std::optional(RaftRole::PreCandidate)
        : word == "candidate"    ? std::optional(RaftRole::Candidate)
        : word == "leader"       ? std::optional(RaftRole::Leader)
        : word == "learner"      ? std::optional(RaftRole::Learner)
                                 : std::nullopt;
}

LineReader::SlotBinding LineReader::targetOf(std::string_view meaning, unsigned group,
                                             std::string_view value)
{
    const auto slot = slotOf(meaning);
    m_known |= 1U << static_cast<unsigned>(slot);
    return {slot, meaning, group, value};
}

Result<void> LineReader::add(std::vector<CompiledRule>& searches, const std::string& source,
                             Pattern::Anchors ends)
{
    auto pattern = Pattern::compile(source, ends);
    if (!pattern) {
        return fail(pattern.error().message + ", in " + source);
    }
    searches.push_back({source, std::move(*pattern), {}, lineEndsIn(source)});
    if (&searches == &m_forms || &searches == &m_rules) {
        for (const auto& group : searches.back().pattern.groups()) {
            searches.back().targets.push_back(targetOf(group.name, group.number, {}));
        }
    }
    return {};
}

Result<LineReader> LineReader::compile(const Mapping& mapping, Depth depth)
{
    LineReader reader;
    Result<void> added;
    const auto add = [&](std::vector<CompiledRule>& searches, const std::string& source,
                         bool manyLines) {
        if (added && !source.empty()) {
            added = reader.add(searches, source,
                               manyLines ? Pattern::Anchors::EachLine : Pattern::Anchors::Text);
        }
        return added && !source.empty();
    };
    bool manyLines = false;
    for (const auto& form : mapping.lines) {
        add(reader.m_forms, form, lineEndsIn(form) > 0);
        manyLines = manyLines || lineEndsIn(form) > 0;
    }
    for (const auto& rule : mapping.rules) {
        if (depth == Depth::Rules && add(reader.m_rules, rule.pattern, manyLines)) {
            const auto* clue = std::ranges::find(clueNames, rule.cause);
            reader.m_rules.back().clue = clue != clueNames.end()
                ? static_cast<ElectionClue>(clue - clueNames.begin())
                : ElectionClue::None;
            reader.m_rules.back().isGuess = rule.isGuess;
            reader.m_rules.back().ignoresSpacing = rule.isGuess && !spellsJsonBlanks(rule.pattern);
            for (const auto& each : rule.sets) {
                reader.m_rules.back().targets.push_back(
                    reader.targetOf(each.meaning, 0, each.value));
            }
            const auto& targets = reader.m_rules.back().targets;
            reader.m_rules.back().isIndirect =
                !targets.empty() && std::ranges::all_of(targets, [](const SlotBinding& each) {
                    return isIndirect(each.slot);
                });
        }
    }
    for (const auto& pattern : mapping.ignored) {
        add(reader.m_ignored, pattern, false);
    }
    add(reader.m_run, mapping.run, false);
    add(reader.m_end, mapping.end, false);
    for (const auto& field : mapping.fields) {
        reader.m_fields.push_back(reader.targetOf(field.meaning, 0, field.value));
        reader.m_fields.back().isGuess = field.isGuess;
        reader.m_guessesRoles |= field.isGuess && reader.m_fields.back().slot == MeaningSlot::Role;
    }
    reader.m_fieldBuffers.resize(reader.m_fields.size());
    return added ? Result<LineReader>(std::move(reader)) : added.error();
}

void LineReader::fillSlot(const SlotBinding& target, std::string_view value, ParsedLine& line)
{
    if (value.data() == nullptr || (value.empty() && target.slot != MeaningSlot::Text)) {
        return;
    }
    if (target.slot == MeaningSlot::Other) {
        const auto isIt = [&](const auto& each) { return each.first == target.meaning; };
        if (std::ranges::none_of(line.others, isIt)) {
            line.others.emplace_back(target.meaning, value);
        }
    } else if (!line.has(target.slot)) {
        line.values[static_cast<std::size_t>(target.slot)] = value;
        line.filledSlots |= 1U << static_cast<unsigned>(target.slot);
    }
}

void LineReader::fillSlots(const CompiledRule& search, std::string_view searched, ParsedLine& line)
{
    const auto* searchedEnd = searched.data() + std::min(searched.size(), limits::lineBytes - 3);
    for (const auto& target : search.targets) {
        auto value = target.group != 0 ? search.pattern.group(target.group) : target.value;
        // A search covers only the first limits::lineBytes of a line. Extend the text to the line's
        // real end.
        if (target.slot == MeaningSlot::Text && target.group != 0
            && searched.size() > limits::lineBytes && value.data() != nullptr
            && endOfView(value) >= searchedEnd) {
            value = {value.data(), static_cast<std::size_t>(endOfView(searched) - value.data())};
        }
        fillSlot(target, value, line);
    }
}

bool LineReader::readForm(CompiledRule& form, LineIterator& lines, ParsedLine& parsedLine)
{
    const auto& first = parsedLine.line;
    if (form.further == 0) {
        // If the text does not match, try the whole line, because a line format may include the
        // prefix.
        const bool fits = form.pattern.search(first.text);
        parsedLine.searched = fits ? first.text : first.whole;
        return fits
            || (first.whole.size() != first.text.size() && form.pattern.search(first.whole));
    }
    m_window = first.text.substr(0, limits::lineBytes);
    auto ahead = lines;
    auto number = first.number;
    for (TextLine line; ahead.next(line) && line.number <= first.number + form.further;
         number = line.number) {
        m_window.append(line.number - number, '\n').append(line.text.substr(0, limits::lineBytes));
    }
    m_window.append(first.number + form.further - number, '\n');
    if (!form.pattern.search(m_window)
        || form.pattern.group(0U).data() > m_window.data() + first.text.size()) {
        return false;
    }
    const auto length =
        static_cast<std::size_t>(endOfView(form.pattern.group(0U)) - m_window.data());
    parsedLine.searched = std::string_view(m_window).substr(0, m_window.find('\n', length));
    const auto last = first.number + std::ranges::count(parsedLine.searched, '\n');
    ahead = lines;
    for (TextLine line; ahead.next(line) && line.number <= last; lines = ahead) {
        ++parsedLine.lines;
        parsedLine.isTruncated = line.isTruncated;
    }
    return true;
}

/// Returns the first line format that matches, or null. If none matches, tries again without
/// indentation, quoting and other wrappers. That match must include a timestamp, which shows that
/// the line is not a part of a stack trace.
LineReader::CompiledRule* LineReader::formOf(LineIterator& lines, ParsedLine& line)
{
    for (auto& form : m_forms) {
        if (readForm(form, lines, line)) {
            return &form;
        }
    }
    const auto inner = m_forms.empty() ? line.line : stripWrappers(line.line, m_unwrapped);
    for (auto& form : m_forms) {
        if (inner.text.size() != line.line.text.size() && form.further == 0
            && form.pattern.search(inner.text) && !form.pattern.group("time").empty()) {
            line.line = inner;
            line.searched = inner.text;
            return &form;
        }
    }
    return nullptr;
}

bool LineReader::readJson(ParsedLine& line)
{
    line.searched = line.line.text;
    m_fieldValues.assign(m_fields.size(), {});
    return visitJsonObject(line.searched, [this](std::string_view path, std::string_view written) {
        for (std::size_t i = 0; i < m_fields.size(); ++i) {
            if (m_fields[i].value == path && written != "null"
                && (written != "false" || !isFlag(m_fields[i].slot))) {
                m_fieldValues[i] = unquoteJson(written, m_fieldBuffers[i]);
            }
        }
    });
}

std::string_view LineReader::nameOfRun()
{
    const auto& pattern = m_run.front().pattern;
    for (const auto name : {pattern.group("name"), pattern.group("trace")}) {
        if (name.data() != nullptr) {
            return name;
        }
    }
    return pattern.group(0U);
}

bool LineReader::read(LineIterator& lines, ParsedLine& line)
{
    if (!lines.next(line.line)) {
        return false;
    }
    line.filledSlots = line.guessedSlots = 0;
    line.clue = ElectionClue::None;
    line.others.clear();
    line.lines = 1;
    line.isTruncated = line.line.isTruncated;
    const auto text = line.searched = line.line.text;
    const auto any = [&](std::vector<CompiledRule>& searches) {
        return std::ranges::any_of(searches,
                                   [&](CompiledRule& each) { return each.pattern.search(text); });
    };
    using Is = ParsedLine::Kind;
    line.kind = any(m_run) ? Is::Begins
        : any(m_end)       ? Is::Ends
        : any(m_ignored)   ? Is::Ignored
                           : Is::Event;
    if (line.kind != Is::Event) {
        line.name = line.kind == Is::Begins ? nameOfRun() : "";
        return true;
    }
    const auto* form = formOf(lines, line);
    if (form == nullptr && (m_fields.empty() || !readJson(line))) {
        line.searched = text;
        line.kind = Is::NotUnderstood;
        for (auto& rule : m_rules) {
            if (rule.isIndirect && rule.pattern.search(text)) {
                fillSlots(rule, text, line);
            }
        }
        return true;
    }
    readRules(line, form == nullptr);
    if (form != nullptr) {
        fillSlots(*form, line.searched, line);
    } else {
        fillJsonSlots(line);
    }
    if (line.guessedSlots != 0) {
        forgetGuessesInStamp(line);
    }
    return true;
}

void LineReader::readRules(ParsedLine& line, bool isJson)
{
    std::string_view compact;
    for (auto& rule : m_rules) {
        const bool isCompact = isJson && rule.ignoresSpacing;
        if (isCompact && compact.empty()) {
            compact = compactJson(line.searched, m_compact);
        }
        if (rule.pattern.search(isCompact ? compact : line.searched)) {
            const auto before = line.filledSlots;
            fillSlots(rule, isCompact ? compact : line.searched, line);
            line.guessedSlots |= rule.isGuess ? guessesAmong(line.filledSlots & ~before, line) : 0;
            line.clue = line.clue == ElectionClue::None ? rule.clue : line.clue;
        }
    }
}

/// Fills the slots from the line's JSON keys, which take precedence over guessed patterns. Each
/// value is checked, because a key such as "to" may hold a role in one line, and a node or another
/// state in the next.
void LineReader::fillJsonSlots(ParsedLine& line) const
{
    auto settled = line.filledSlots & ~line.guessedSlots;
    for (std::size_t i = 0; i < m_fields.size(); ++i) {
        const auto& field = m_fields[i];
        const auto value = m_fieldValues[i];
        const bool isPeer = field.slot == MeaningSlot::From || field.slot == MeaningSlot::To;
        if ((isPeer && m_guessesRoles && raftRoleIn(value))
            || (field.slot == MeaningSlot::Role && field.isGuess && !raftRoleIn(value))) {
            continue;
        }
        const auto bit = 1U << static_cast<unsigned>(field.slot);
        if (!value.empty() && field.slot != MeaningSlot::Other && (settled & bit) == 0) {
            line.filledSlots &= ~bit;
            line.guessedSlots = field.isGuess ? line.guessedSlots | bit : line.guessedSlots & ~bit;
            settled |= bit;
        }
        fillSlot(field, value, line);
    }
}

std::optional<std::string> LineReader::nextRun(LineIterator lines)
{
    for (TextLine line; !m_run.empty() && lines.next(line);) {
        if (m_run.front().pattern.search(line.text)) {
            return std::string(nameOfRun());
        }
    }
    return std::nullopt;
}

std::pair<std::size_t, std::string_view> LineReader::abortedSearches() const
{
    std::size_t all = 0;
    const CompiledRule* worst = nullptr;
    for (const auto* searches : {&m_forms, &m_rules, &m_ignored, &m_run, &m_end}) {
        for (const auto& each : *searches) {
            all += each.pattern.abortedSearches();
            worst = worst == nullptr
                    || each.pattern.abortedSearches() > worst->pattern.abortedSearches()
                ? &each
                : worst;
        }
    }
    return {all, worst != nullptr ? worst->source : ""};
}

} // namespace lightcone::real::logs
