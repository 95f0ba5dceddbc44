#include "engine/real/logs/input/unreadable.h"

#include "engine/real/logs/input/lines.h"
#include "engine/trace/formats/blocks.h"

#include <array>
#include <fmt/format.h>

namespace lightcone::real::logs {
namespace {

using namespace std::string_view_literals;

struct FileMagic
{
    std::size_t at;
    std::string_view bytes;
    UnsupportedFormat format;
};

constexpr std::string_view emptyTitle = "an empty file";
constexpr std::string_view jsonTitle = "a JSON document";
constexpr std::string_view namelessTitle = "a Jepsen history without processes";
constexpr std::string_view unpackAdvice = "unpack it first";
/// The advice for formats that Lightcone can export, but cannot import.
constexpr std::string_view reopenAdvice =
    "to open an exported run again, export its trace (.lightcone) or its events as JSON";
constexpr std::array fileMagics{
    FileMagic{0, "PK\3\4", {"a zip archive", unpackAdvice}},
    FileMagic{257, "ustar\0"sv, {"a tar archive", unpackAdvice}},
    FileMagic{257, "ustar  \0"sv, {"a tar archive", unpackAdvice}},
    FileMagic{0, "\x28\xb5\x2f\xfd", {"a zstd-compressed file", unpackAdvice}},
    FileMagic{0, "\xfd\x37zXZ", {"an xz-compressed file", unpackAdvice}},
    FileMagic{4, "1AY&SY", {"a bzip2-compressed file", unpackAdvice}},
    FileMagic{0, "\x1f\x8b", {"a file compressed twice with gzip", unpackAdvice}},
    FileMagic{0, "LPKSHHRH", {"a systemd journal", "print it with 'journalctl --file'"}},
    FileMagic{0, "JEPSEN\0"sv, {"a binary Jepsen test file", "open the folder that contains it"}},
    FileMagic{0, trace::formats::fileMagic, {"a Lightcone trace file", "open it by itself"}},
    FileMagic{0, "\xd4\xc3\xb2\xa1", {"a packet capture"}},
    FileMagic{0, "\x0a\x0d\x0d\x0a\x1c", {"a packet capture"}},
    FileMagic{0, "SQLite format 3\0"sv, {"an SQLite database"}},
    FileMagic{0, "\x7f\x45LF", {"an executable"}},
    FileMagic{0, "\x89PNG", {"an image", reopenAdvice}},
    FileMagic{0, "\xff\xd8\xff", {"an image"}},
    FileMagic{0, "%PDF-", {"a PDF document", reopenAdvice}},
};

/// Returns true if the text begins like pretty-printed JSON, or like a JSON array of objects.
bool isJsonDocument(std::string_view head)
{
    LineIterator lines(head);
    TextLine first;
    if (!lines.next(first)) {
        return false;
    }
    const auto text = first.text.substr(first.text.find_first_not_of(" \t"));
    const auto second = text.find_first_not_of(" \t", 1);
    return (text.starts_with('{') || text.starts_with('['))
        && (second == std::string_view::npos || (text.starts_with('[') && text[second] == '{'));
}

/// Returns true for a Mermaid sequence diagram. Settings, comments and a Markdown fence may precede
/// the keyword "sequenceDiagram".
bool isSequenceDiagram(std::string_view head)
{
    LineIterator lines(head);
    for (TextLine line; lines.next(line);) {
        if (!line.text.starts_with("%%") && line.text != "```mermaid") {
            return line.text == "sequenceDiagram";
        }
    }
    return false;
}

} // namespace

UnsupportedFormat binaryFormatOf(std::string_view bytes)
{
    for (const auto& magic : fileMagics) {
        if (bytes.size() > magic.at && bytes.substr(magic.at).starts_with(magic.bytes)) {
            return magic.format;
        }
    }
    return {};
}

UnsupportedFormat unreadableFormatOf(const InputFile& input)
{
    const auto head = input.head();
    if (input.binary) {
        const auto known = binaryFormatOf(head);
        return known.title.empty() ? UnsupportedFormat{"a binary file"} : known;
    }
    const auto has = [&](std::string_view text) { return head.find(text) != head.npos; };
    const auto begin = head.find_first_not_of(" \t\n");
    if (begin == head.npos) {
        return {emptyTitle};
    }
    const auto start = head.substr(begin);
    constexpr std::string_view onlyStates = "it has states, but no nodes and no events";
    if (start.starts_with('{') && has("\"vars\"") && has("\"states\"")) {
        return {"a trace in the Informal Trace Format (ITF)", onlyStates};
    }
    if (has("@!@!@STARTMSG") || has("TLC2 Version ")) {
        return {"output of the model checker TLC", onlyStates};
    }
    if (start.starts_with('{') && has("\"traceEvents\"")) {
        return {"a file for Perfetto in Chrome's format", reopenAdvice};
    }
    if (isSequenceDiagram(head)) {
        return {"a Mermaid diagram", reopenAdvice};
    }
    if (start.starts_with("<svg") || (start.starts_with("<?xml") && has("<svg"))) {
        return {"an image", reopenAdvice};
    }
    if (start.starts_with("<html") || start.starts_with("<!DOCTYPE html")
        || start.starts_with("<!doctype html")) {
        return {"a web page", reopenAdvice};
    }
    if (start.starts_with("<?xml") || start.starts_with("<!DOCTYPE")
        || start.starts_with("<!doctype")) {
        return {"a web page or an XML document"};
    }
    if (start.substr(0, 3).find("{:") != head.npos && has(":type :invoke") && !has(":process")) {
        return {namelessTitle, "give each operation its :process"};
    }
    if (isJsonDocument(head)) {
        return {jsonTitle, "'jq -c .[]' converts an array to one object per line"};
    }
    return {};
}

std::string remarkOnExport(const InputFile& input)
{
    if (!input.head().starts_with("event,nanoseconds,kind,node,peer,cause,")) {
        return {};
    }
    return fmt::format("{} is a CSV export, and is read only as plain text: {}.", input.name,
                       reopenAdvice);
}

bool mayBeHistory(const InputFile& input)
{
    const auto title = unreadableFormatOf(input).title;
    return title == emptyTitle || title == jsonTitle || title == namelessTitle;
}

} // namespace lightcone::real::logs
