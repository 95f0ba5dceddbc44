#include "engine/real/logs/import.h"
#include "engine/real/logs/input/json_line.h"
#include "engine/real/logs/text/line_reader.h"

#include <algorithm>
#include <fmt/format.h>
#include <unordered_map>

namespace lightcone::real::logs {
namespace {

constexpr std::size_t linesForSamples = 4'000;
constexpr std::size_t maxWordsOfColumn = 8;

bool isDigitOfWord(char letter)
{
    return letter >= '0' && letter <= '9';
}

bool isLetterOfWord(char letter)
{
    return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z');
}

/// Returns a pattern for the text, in which each number matches any number, and each run of spaces
/// matches any run of spaces.
std::string withAnyNumbers(std::string_view text)
{
    std::string pattern;
    while (!text.empty()) {
        const bool isNumber =
            isDigitOfWord(text.front()) || (text.starts_with("-1") && pattern.ends_with(" +"));
        const auto length = isNumber ? text.find_first_not_of("0123456789", 1)
            : text.front() == ' '    ? text.find_first_not_of(' ')
                                     : 1;
        pattern += isNumber       ? (text.front() == '-' ? "-?\\d+" : "\\d+")
            : text.front() == ' ' ? " +"
                                  : Pattern::escape(text.substr(0, 1));
        text.remove_prefix(std::min(length, text.size()));
    }
    return pattern;
}

/// Returns a key that is equal for lines that differ only in numbers, or in the length of a list of
/// numbers.
std::string kindOfLine(std::string_view text)
{
    std::string kind;
    for (const char letter : text.substr(0, 400)) {
        if (isLetterOfWord(letter) || (letter & 0x80) != 0 || letter == '<' || letter == '>') {
            kind += letter;
        }
    }
    return kind;
}

std::vector<WordMeaning> wordMeaningsOf(const ParsedLine& line)
{
    std::vector<WordMeaning> words;
    const auto whole = line.searched;
    const auto add = [&](std::string_view meaning, std::string_view value) {
        // Skip values that do not point into the line: constants that a rule sets, and unescaped
        // JSON strings.
        if (!value.empty() && std::less_equal{}(whole.data(), value.data())
            && std::less_equal{}(value.data() + value.size(), whole.data() + whole.size())) {
            const auto begin = static_cast<std::size_t>(value.data() - whole.data());
            words.push_back({std::string(meaning), begin, begin + value.size()});
        }
    };
    for (std::size_t slot = 0; slot < slotCount; ++slot) {
        add(nameOf(static_cast<MeaningSlot>(slot)), line[static_cast<MeaningSlot>(slot)]);
    }
    for (const auto& [meaning, value] : line.others) {
        add(meaning, value);
    }
    std::ranges::stable_sort(words, {}, &WordMeaning::begin);
    return words;
}

/// Returns the JSON path of the marked value. A mark on a part of a value suffices for a time, a
/// text, or a value without spaces. Returns an empty string if no value fits.
std::string pathOfMark(std::string_view line, const WordMeaning& mark)
{
    std::string found;
    const bool isWhole =
        slotOf(mark.meaning) == MeaningSlot::Time || slotOf(mark.meaning) == MeaningSlot::Text;
    visitJsonObject(line, [&](std::string_view path, std::string_view written) {
        const auto begin = static_cast<std::size_t>(written.data() - line.data());
        const auto end = begin + written.size();
        const bool isOneWord = written.find_first_of(" {[") == std::string_view::npos;
        const bool covers = mark.begin <= begin + 1 && mark.end + 1 >= end;
        if (found.empty() && mark.begin >= begin && mark.end <= end
            && (covers || isOneWord || isWhole)) {
            found = path;
        }
    });
    return found;
}

/// Adjusts the marked range to its meaning. For example, trims spaces, and narrows "T3" to "3" for
/// a term.
Result<WordMeaning> trimmedMark(std::string_view line, WordMeaning mark)
{
    const auto slot = slotOf(mark.meaning);
    const auto isOuter = [&](char letter) {
        return isCount(slot) ? !isDigitOfWord(letter) : letter == ' ';
    };
    const auto written = std::string(line.substr(mark.begin, mark.end - mark.begin));
    for (; mark.begin < mark.end && isOuter(line[mark.begin]); ++mark.begin) { }
    for (; mark.begin < mark.end && isOuter(line[mark.end - 1]); --mark.end) { }
    const auto word = line.substr(mark.begin, mark.end - mark.begin);
    if (word.empty() || (isCount(slot) && !std::ranges::all_of(word, isDigitOfWord))) {
        return fail(fmt::format("expected {} to be marked, found '{}'",
                                isCount(slot) ? "one number" : "a word", written));
    }
    if (word == "1" && mark.begin > 1 && line.substr(mark.begin - 2, 2).ends_with('-')
        && !isCount(slot) && !isLetterOfWord(line[mark.begin - 2])) {
        --mark.begin; // include the sign, because -1 means "no node"
    }
    if (slot != MeaningSlot::Time) {
        return mark;
    }
    // A click marks only one number of a timestamp, so extend the mark to the whole timestamp.
    for (auto begin = mark.begin - std::min<std::size_t>(mark.begin, 32); begin <= mark.begin;
         ++begin) {
        auto rest = line.substr(begin);
        if ((begin == 0 || !isDigitOfWord(line[begin - 1])) && takeTimestamp(rest)
            && line.size() - rest.size() >= mark.end) {
            return WordMeaning{mark.meaning, begin, line.size() - rest.size()};
        }
    }
    return parseTimestamp(word)
        ? Result<WordMeaning>(mark)
        : fail(fmt::format("expected a time or a number, found '{}'", word));
}

std::string groupOfMark(std::string_view line, const WordMeaning& mark)
{
    const auto slot = slotOf(mark.meaning);
    const auto word = line.substr(mark.begin, mark.end - mark.begin);
    const auto all = [&](auto is) { return std::ranges::all_of(word, is); };
    const auto next = line.substr(mark.end, 1);
    std::string value = withAnyNumbers(word);
    if (slot == MeaningSlot::Text) {
        value = ".*";
    } else if (slot == MeaningSlot::Clock) {
        value = word.starts_with('[') ? R"(\[[^\]]*\])" : R"(\{[^}]*\})";
    } else if (slot == MeaningSlot::Time && isLetterOfWord(word.front())) {
        value.replace(0, 3, "\\w+");
    } else if ((slot == MeaningSlot::Vote || slot == MeaningSlot::Leader
                || slot == MeaningSlot::Other)
               && value.ends_with("\\d+") && value.size() <= 4) {
        value = slot == MeaningSlot::Other ? R"(-?\d+(?:\.\d+)?)" : R"(-?\d+)";
    } else if ((slot == MeaningSlot::Node || slot == MeaningSlot::To || slot == MeaningSlot::From
                || slot == MeaningSlot::Peer)
               && word.size() > 2 && word.size() <= 5 && isLetterOfWord(word[0])
               && isLetterOfWord(word[1]) && isDigitOfWord(word.back())) {
        value = R"([\w-]+\d)"; // a mark on db1 should also match web2
    } else if (!isFlag(slot) && all(isLetterOfWord)) {
        value = slot == MeaningSlot::Role ? "[A-Za-z]+" : "\\w+";
    } else if (!isFlag(slot) && slot != MeaningSlot::Time && word.size() > 5 && !all(isDigitOfWord)
               && word.find(' ') == word.npos) {
        // Match an id or address up to the delimiter that follows the marked word.
        const bool endsAtSign =
            !next.empty() && next != " " && word.find(next) == word.npos && (next[0] & 0x80) == 0;
        value = endsAtSign ? fmt::format(R"([^\s{}]+)", Pattern::escape(next)) : "\\S+";
    }
    return fmt::format("(?<{}>{})", mark.meaning, value);
}

/// Returns a pattern that finds the marked word by its column. Sets `words` to the number of words
/// before that column.
std::string patternForColumn(std::string_view line, const WordMeaning& mark, std::size_t& words)
{
    const auto wordBegin = mark.begin == 0 ? 0 : line.find_last_of(" \t", mark.begin - 1) + 1;
    words = 0;
    for (std::size_t at = 0; at < wordBegin; ++at) {
        words += line[at] > ' ' && (line[at + 1] == ' ' || line[at + 1] == '\t') ? 1 : 0;
    }
    return fmt::format("^{}{}{}{}", line.starts_with(' ') ? " *" : "",
                       words == 0 ? "" : fmt::format(R"((?:\S+\s+){{{}}})", words),
                       withAnyNumbers(line.substr(wordBegin, mark.begin - wordBegin)),
                       groupOfMark(line, mark));
}

bool findsMark(const std::string& source, std::string_view line, const WordMeaning& mark)
{
    auto pattern = Pattern::compile(source);
    if (!pattern || !pattern->search(line)) {
        return false;
    }
    const auto found = pattern->group(mark.meaning);
    return found.data() == line.data() + mark.begin
        && (found.size() == mark.end - mark.begin || slotOf(mark.meaning) == MeaningSlot::Text);
}

/// Returns a pattern that finds the marked word by the words around it. The context grows until it
/// has two words that are not numbers, if the message has that many, and the pattern finds exactly
/// the marked word. `from` is the offset at which the message begins.
std::optional<std::string> contextOfMark(std::string_view line, const WordMeaning& mark,
                                         std::size_t from)
{
    const auto wordsIn = [](std::string_view text) {
        std::size_t words = 0;
        for (std::size_t at = 0; at + 1 < text.size(); ++at) {
            const bool begins = at == 0 || !isLetterOfWord(text[at - 1]);
            const bool isArrow = text.substr(at, 2) == "->" || text.substr(at, 2) == "<-";
            words += isArrow || (begins && isLetterOfWord(text[at]) && isLetterOfWord(text[at + 1]))
                ? 1
                : 0;
        }
        return words;
    };
    auto begin = mark.begin;
    auto end = mark.end;
    const bool isSign = isFlag(slotOf(mark.meaning));
    while (true) {
        const auto before = line.substr(begin, mark.begin - begin);
        const auto after = line.substr(mark.end, end - mark.end);
        const auto pattern = (begin == 0 ? "^"
                                  : isLetterOfWord(line[begin]) && !isLetterOfWord(line[begin - 1])
                                      && !isDigitOfWord(line[begin - 1]) && line[begin - 1] != '_'
                                  ? "\\b"
                                  : "")
            + withAnyNumbers(before) + groupOfMark(line, mark) + withAnyNumbers(after);
        const bool isAll = begin <= from && end == line.size();
        const bool tells = wordsIn(before) + wordsIn(after) + (isSign ? 1 : 0) >= 2 || isAll;
        if (tells && findsMark(pattern, line, mark)) {
            return pattern;
        }
        if (begin > from || (isAll && begin > 0)) {
            const auto last = line.find_last_not_of(' ', begin - 1);
            begin = last == line.npos ? 0 : line.find_last_of(" \n", last - (last > 0 ? 1 : 0)) + 1;
            begin = std::min(begin, last == line.npos ? 0 : last);
        } else if (end < line.size()) {
            end = std::min(line.find(' ', line.find_first_not_of(' ', end)), line.size());
        } else {
            return std::nullopt;
        }
        if (end - begin > 2000) {
            return std::nullopt;
        }
    }
}

} // namespace

Result<std::vector<SampleLine>> sampleLines(std::span<const InputFile> inputs,
                                            const Mapping& mapping, std::size_t maximum)
{
    auto reader = LineReader::compile(mapping);
    if (!reader) {
        return reader.error();
    }
    std::vector<SampleLine> found;
    std::unordered_map<std::string, std::size_t> kinds;
    for (const auto& input : inputs) {
        LineIterator lines(input.binary ? "" : std::string_view(input.text));
        auto left = std::max<std::size_t>(linesForSamples / inputs.size(), 20);
        for (ParsedLine line;
             left-- > 0 && reader->abortedSearches().first < 50 && reader->read(lines, line);) {
            const auto kind = kinds.emplace(kindOfLine(line.searched), found.size());
            if (!kind.second && kind.first->second < found.size()) {
                ++found[kind.first->second].alike;
            } else if (found.size() < maximum) {
                const bool understood = line.kind != ParsedLine::Kind::NotUnderstood;
                found.push_back({input.name, line.line.number, std::string(line.searched),
                                 understood, wordMeaningsOf(line)});
            }
        }
    }
    return found;
}

Result<Mapping> assignWordMeaning(const Mapping& before, std::string_view line,
                                  const WordMeaning& given)
{
    if (!isMeaningName(given.meaning)) {
        return fail(
            fmt::format("expected a name of letters, digits and _, found '{}'", given.meaning));
    }
    if (given.begin >= given.end || given.end > line.size()) {
        return fail("expected a word of the line to be marked");
    }
    auto mapping = before;
    mapping.groups = given.meaning == groupMeaning ? given.meaning : mapping.groups;
    const auto slot = slotOf(given.meaning);
    if (const auto path = mapping.fields.empty() || isFlag(slot) ? "" : pathOfMark(line, given);
        !path.empty()) {
        std::erase_if(mapping.fields,
                      [&](const MeaningAssignment& each) { return each.meaning == given.meaning; });
        mapping.fields.push_back({given.meaning, path});
        return mapping;
    }
    const auto mark = trimmedMark(line, given);
    auto reader = mark ? LineReader::compile(before, LineReader::Depth::Forms) : mark.error();
    if (!reader) {
        return reader.error();
    }
    LineIterator lines(line);
    ParsedLine parsedLine;
    const bool understood =
        reader->read(lines, parsedLine) && parsedLine.kind == ParsedLine::Kind::Event;
    const auto text =
        understood && mapping.fields.empty() ? parsedLine[MeaningSlot::Text] : std::string_view();
    const auto sentence = text.empty() ? 0 : std::min(line.find(text), line.size());
    std::size_t words = 0;
    const auto place = patternForColumn(line, *mark, words);
    // The time, node, topic and text, and anything before the message, are found by their column.
    // Other values are found by the words around them.
    const bool isColumn = mapping.fields.empty() && words <= maxWordsOfColumn
        && (slot <= MeaningSlot::Text || mark->end <= sentence) && findsMark(place, line, *mark);
    const auto pattern =
        isColumn ? place : contextOfMark(line, *mark, std::min(sentence, mark->begin));
    if (!pattern || (!understood && !mapping.fields.empty())) {
        return fail("this word cannot be distinguished from the others in its line: write a "
                    "pattern for it");
    }
    if (!understood) {
        mapping.lines.push_back(*pattern);
        return mapping;
    }
    std::erase(mapping.rules, MappingRule{*pattern});
    mapping.rules.insert(mapping.rules.begin(), {*pattern});
    return mapping;
}

} // namespace lightcone::real::logs
