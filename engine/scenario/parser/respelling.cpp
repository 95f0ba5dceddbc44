#include "engine/scenario/parser/respelling.h"

#include "engine/faults/actions/word_reader.h"
#include "engine/scenario/parser/named_nodes.h"

namespace lightcone::scenario::parser {
namespace {

/// Replaces the node references in `body`, which is the text of `old`, by those of `expected`.
std::string respelledBody(std::string body, Statement old, Statement expected)
{
    auto* oldAct = std::get_if<Act>(&old);
    auto* newAct = std::get_if<Act>(&expected);
    if (oldAct != nullptr && newAct != nullptr) {
        const auto from = referencesIn(*oldAct);
        const auto to = referencesIn(*newAct);
        auto offset = body.size();
        for (auto i = from.size() == to.size() ? from.size() : 0; i-- > 0;) {
            const auto name = toText(*from[i]);
            offset = body.rfind(name, offset - 1);
            if (offset == std::string::npos) {
                break;
            }
            body.replace(offset, name.size(), toText(*to[i]));
        }
    }
    return body;
}

} // namespace

std::size_t byteOffsetOf(SourcePosition position, std::string_view text)
{
    std::size_t offset = 0;
    for (std::size_t line = 1; line < position.line; ++line) {
        offset = text.find('\n', offset) + 1;
    }
    for (std::size_t column = 1; column < position.column && offset < text.size(); ++column) {
        do {
            ++offset;
        } while (offset < text.size() && (static_cast<unsigned char>(text[offset]) & 0xC0) == 0x80);
    }
    return offset;
}

std::string rewriteStatement(const std::string& text, const Line& expected)
{
    const auto old = parseLine(text);
    if (!old) {
        return toText(expected) + "\n";
    }
    const auto words = faults::actions::splitLogicalLines(text).value().lines.front();
    const auto offsetOf = [&](std::size_t at) {
        return byteOffsetOf(words.source.positionAt(at), text);
    };
    std::size_t verb = words.word(0) == "at" ? 2 : 0;
    while (!faults::actions::isName(words.word(verb))
           || faults::actions::isTimeUnit(words.word(verb))) {
        ++verb;
    }
    auto count = words.words.size();
    for (auto suffixes = (old->length ? 1 : 0) + (old->repetition ? 1 : 0); suffixes > 0;) {
        --count;
        suffixes -= words.word(count) == "for" || words.word(count) == "every" ? 1 : 0;
    }
    const auto begin = offsetOf(words.words[verb].begin);
    const auto bodyEnd = offsetOf(words.words[count - 1].end);
    const auto end = offsetOf(words.words.back().end);

    const auto timeOf = [](Line line) {
        line.length.reset();
        line.repetition.reset();
        const auto whole = toText(line);
        return whole.substr(0, whole.size() - toText(line.statement).size());
    };
    const bool keepsTime = timeOf(*old) == timeOf(expected);
    const auto head = keepsTime ? text.substr(0, begin) : timeOf(expected);
    const auto suffixOf = [](Line line) {
        line.when.reset();
        return toText(line).substr(toText(line.statement).size());
    };
    const bool keepsSuffix = suffixOf(*old) == suffixOf(expected);
    const auto tail = keepsSuffix ? text.substr(bodyEnd) : suffixOf(expected) + text.substr(end);
    const auto body = text.substr(begin, bodyEnd - begin);
    // If the time or the suffix is replaced, the comments between its words move above the line.
    const auto above = (keepsTime ? "" : commentsOf(text.substr(0, begin)))
        + (keepsSuffix ? "" : commentsOf("for" + text.substr(bodyEnd, end - bodyEnd)));
    auto patched = above + head + respelledBody(body, old->statement, expected.statement) + tail;
    if (const auto read = parseLine(patched); read && *read == expected) {
        return patched;
    }
    return above + commentsOf(body) + head + toText(expected.statement) + tail;
}

std::string commentsOf(const std::string& text)
{
    const auto read = faults::actions::splitLogicalLines(text);
    if (!read || read->lines.empty()) {
        return text;
    }
    const auto& piece = read->lines.front().source;
    std::string comments;
    for (std::size_t i = 0; i < piece.segments.size(); ++i) {
        const bool isLast = i + 1 == piece.segments.size();
        const auto end = isLast ? piece.text.size() : piece.segments[i + 1].offset - 1;
        const auto next = isLast ? text.size() : byteOffsetOf(piece.segments[i + 1].position, text);
        if (const auto sign = text.find('#', byteOffsetOf(piece.positionAt(end), text));
            sign < next) {
            comments +=
                text.substr(sign, text.find_last_not_of(" \t\n", next - 1) + 1 - sign) + "\n";
        }
    }
    return (read->headerComments.empty() ? ""
                                         : text.substr(0, byteOffsetOf(piece.position(), text)))
        + comments;
}

} // namespace lightcone::scenario::parser
