#include "engine/real/logs/input/lines.h"

#include "engine/core/ascii.h"
#include "engine/real/logs/input/cri_lines.h"
#include "engine/real/logs/input/json_line.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>

namespace lightcone::real::logs {
namespace {

constexpr unsigned journalPrefix = 1; ///< Apr 29 10:17:50 HOST etcd[1224]:
constexpr unsigned composePrefix = 2; ///< etcd-1  |
constexpr unsigned podPrefix = 4; ///< [pod/etcd-0/etcd]
constexpr unsigned containerStampPrefix = 8; ///< 2026-03-01T14:05:09.250000000Z [stderr F]
constexpr unsigned syslogPrefix = 16; ///< Apr 29 10:17:50 HOST etcd:
constexpr std::size_t linesForPrefixes = 200;
constexpr auto noPosition = std::string_view::npos;

bool isBlankLine(std::string_view text)
{
    return std::ranges::all_of(text, [](char letter) { return letter == ' ' || letter == '\t'; });
}

bool isOfServiceName(char letter)
{
    return ascii::isAlnum(letter) || letter == '-' || letter == '_' || letter == '.';
}

/// Returns true if `name` can be a container name in the prefix of Docker Compose. Compose allows
/// capitals and a leading digit, but log levels, times and request ids have those too. Such a name
/// must therefore end with a replica number and have Compose's padding: "2pc-1  |".
bool isComposeName(std::string_view name, std::size_t padding)
{
    constexpr std::array<std::string_view, 6> levels{"trace", "debug",   "info",
                                                     "warn",  "warning", "error"};
    if (ascii::isLower(name.front()) && std::ranges::none_of(name, ascii::isUpper)) {
        return !std::ranges::contains(levels, name);
    }
    return padding > 1 && ascii::isDigit(name.back()) && std::ranges::any_of(name, ascii::isAlpha)
        && !parseTimestamp(name);
}

bool takeHostPrefix(TextLine& line, bool hasProcessId)
{
    auto rest = line.text;
    const auto stamp = takeTimestamp(rest);
    // The journal writes either "Apr 29 …" or an ISO 8601 timestamp with a zone.
    const auto written = line.text.substr(0, line.text.size() - rest.size());
    if (!stamp || !rest.starts_with(' ') || written.size() < 15
        || (written.front() < 'A' && written[10] != 'T')) {
        return false;
    }
    const auto hostEnd = rest.find(' ', 1);
    const auto unitEnd =
        hostEnd == noPosition ? noPosition : std::min(rest.find(' ', hostEnd + 1), rest.size());
    const std::string_view ending = hasProcessId ? "]:" : ":";
    if (unitEnd == noPosition || hostEnd == 1 || !rest.substr(0, unitEnd).ends_with(ending)) {
        return false;
    }
    const auto unit = rest.substr(hostEnd + 1, unitEnd - hostEnd - 1 - ending.size());
    const auto process = hasProcessId ? unit.find_last_not_of("0123456789") : unit.size();
    if (process == noPosition || process == 0
        || (hasProcessId && (process + 1 == unit.size() || unit[process] != '['))) {
        return false;
    }
    line.stamp = stamp;
    line.source = rest.substr(1, hostEnd - 1);
    line.program = unit.substr(0, process);
    line.text = rest.substr(std::min(unitEnd + 1, rest.size()));
    return true;
}

bool takeJournalPrefix(TextLine& line)
{
    return takeHostPrefix(line, true);
}

bool takeSyslogPrefix(TextLine& line)
{
    return takeHostPrefix(line, false);
}

bool takeComposePrefix(TextLine& line)
{
    const auto text = line.text;
    const auto name = text.substr(
        0,
        static_cast<std::size_t>(std::ranges::find_if_not(text, isOfServiceName) - text.begin()));
    const auto bar = text.find_first_not_of(' ', name.size());
    if (name.empty() || bar == noPosition || bar == name.size() || text[bar] != '|'
        || (bar + 1 < text.size() && text[bar + 1] != ' ')
        || !isComposeName(name, bar - name.size())) {
        return false;
    }
    line.source = name;
    line.text = text.substr(std::min(bar + 2, text.size()));
    return true;
}

/// Returns the container's name as the line prefixes in `head` spell it. Compose's exit message may
/// add the project's name, as in "shop-db-1" for the prefix "db-1 |".
std::string_view containerInPrefixes(std::string_view name, std::string_view head)
{
    for (auto rest = name;;) {
        const auto prefix = std::string("\n").append(rest).append(" ");
        for (auto at = head.starts_with(prefix.substr(1)) ? 0 : head.find(prefix); at != noPosition;
             at = head.find(prefix, at + 1)) {
            const auto bar = head.find_first_not_of(' ', at + prefix.size() - 1);
            if (bar != noPosition && head[bar] == '|') {
                return rest;
            }
        }
        const auto separator = rest.find_first_of("-_");
        if (separator == noPosition) {
            return name;
        }
        rest.remove_prefix(separator + 1);
    }
}

/// Parses Compose's message "db-1 exited with code 137".
void takeComposeExit(TextLine& line, std::string_view input)
{
    constexpr std::string_view words = " exited with code ";
    constexpr std::size_t longestName = 128;
    constexpr std::size_t headBytes = 16 << 10;
    const auto name = line.text.substr(0, line.text.substr(0, longestName).find(' '));
    const auto rest = line.text.substr(name.size());
    int code = 0;
    if (!name.empty() && rest.starts_with(words) && std::ranges::all_of(name, isOfServiceName)
        && std::from_chars(rest.data() + words.size(), rest.data() + rest.size(), code).ec
            == std::errc()) {
        line.source = containerInPrefixes(name, input.substr(0, headBytes));
        line.text = rest.substr(1);
        line.exitCode = code;
    }
}

bool takePodPrefix(TextLine& line)
{
    const auto end = line.text.starts_with("[pod/") ? line.text.find(']') : noPosition;
    if (end == noPosition) {
        return false;
    }
    line.source = line.text.substr(5, line.text.find_first_of("/]", 5) - 5);
    line.text = line.text.substr(std::min(end + 2, line.text.size()));
    return true;
}

bool takeContainerStamp(TextLine& line)
{
    auto rest = line.text;
    const auto stamp = rest.size() > 10 && rest[10] == 'T' ? takeTimestamp(rest) : std::nullopt;
    if (!stamp || (!rest.empty() && rest.front() != ' ')) {
        return false;
    }
    const auto record = parseCriRecord(line.text);
    if (!record && stamp->resolution != Duration(1)) {
        return false;
    }
    line.stamp = stamp;
    line.text = record ? record->content : rest.substr(rest.empty() ? 0 : 1);
    return true;
}

/// Strips the prefixes in the bit mask `kinds` from the line. Returns the mask of those it found.
unsigned takePrefixes(TextLine& line, unsigned kinds)
{
    unsigned taken = 0;
    const auto take = [&](unsigned kind, bool (*taker)(TextLine&)) {
        taken |= (kinds & kind) != 0 && taker(line) ? kind : 0;
    };
    take(journalPrefix, takeJournalPrefix);
    if (taken == 0) {
        take(syslogPrefix, takeSyslogPrefix);
    }
    take(composePrefix, takeComposePrefix);
    take(podPrefix, takePodPrefix);
    take(containerStampPrefix, takeContainerStamp);
    return taken;
}

/// Strips a prefix that grep adds, such as "logs/etcd-1.log:" or "etcd-1.log:57:".
void takeGrepPrefix(TextLine& line)
{
    constexpr std::array<std::string_view, 3> endings{".log", ".txt", ".out"};
    const auto colon = line.text.substr(0, 200).find_first_of(": ");
    if (colon == noPosition || line.text[colon] != ':') {
        return;
    }
    const auto file = line.text.substr(0, colon);
    for (const auto ending : endings) {
        if (const auto at = file.rfind(ending); at != noPosition && at > 0) {
            auto rest = line.text.substr(colon + 1);
            const auto digits = rest.find_first_not_of("0123456789");
            const bool isNumbered = digits != noPosition && digits > 0 && rest[digits] == ':';
            line.text = isNumbered && !takeTimestamp(rest) ? rest.substr(digits + 1)
                                                           : line.text.substr(colon + 1);
            line.source = file.substr(0, at);
            return;
        }
    }
}

void takeDockerJson(TextLine& line, std::string& room)
{
    const auto key = line.text.starts_with('{') ? line.text.find('"') : noPosition;
    const auto keys = line.text.substr(std::min(key, line.text.size()));
    if (!keys.starts_with("\"log\"") && !keys.starts_with("\"stream\"")
        && !keys.starts_with("\"attrs\"")
        && !(keys.starts_with("\"time\"") && keys.find("\"stream\"") != noPosition)) {
        return;
    }
    auto inner = line;
    const auto take = [&](std::string_view path, std::string_view written) {
        if (path == "log" && written.starts_with('"')) {
            inner.text = unquoteJson(written, room);
        } else if (path == "time" && written.size() > 2) {
            inner.stamp = parseTimestamp(written.substr(1, written.size() - 2));
        }
    };
    if (visitJsonObject(line.text, take)) {
        line = inner;
        line.text = line.text.substr(0, line.text.find_last_not_of("\r\n") + 1);
    }
}

} // namespace

LineIterator::LineIterator(std::string_view text)
    : m_text(text)
{
    std::size_t lines = 0;
    std::size_t composed = 0;
    unsigned found = 0;
    for (TextLine line; lines < linesForPrefixes && next(line); ++lines) {
        // A syslog prefix has no process id, so it looks like "INFO raft:" after a timestamp.
        // Accept this kind of prefix only if a line of systemd has it.
        const bool isOfSystemd = line.text.find(" systemd: ") != noPosition;
        const auto taken = takePrefixes(line, isOfSystemd ? ~0U : ~syslogPrefix);
        found |= taken;
        composed += (taken & composePrefix) != 0 ? 1 : 0;
    }
    // A line can look like Docker Compose's output by chance, so require a third of the lines.
    m_prefixes = composed * 3 >= lines ? found : found & ~composePrefix;
    m_offset = 0;
    m_number = 0;
}

bool LineIterator::next(TextLine& line)
{
    while (m_offset < m_text.size()) {
        const auto end = std::min(m_text.find('\n', m_offset), m_text.size());
        const auto whole = m_text.substr(m_offset, end - m_offset);
        m_offset = std::min(end + 1, m_text.size());
        if (whole.starts_with('\r')) {
            std::uint32_t skipped = 1;
            std::from_chars(whole.data() + 1, whole.data() + whole.size(), skipped);
            m_number += skipped;
            continue;
        }
        line = {++m_number, whole, whole, {}, {}, end == m_text.size()};
        if (m_prefixes != 0 && takePrefixes(line, m_prefixes) == 0
            && (m_prefixes & composePrefix) != 0) {
            takeComposeExit(line, m_text);
        }
        if (!isBlankLine(line.text)) {
            return true;
        }
    }
    return false;
}

std::string skippedLinesMarker(std::uint32_t count)
{
    return count < 2 ? std::string(count, '\n')
                     : std::string("\r").append(std::to_string(count)).append("\n");
}

TextLine stripWrappers(TextLine line, std::string& room)
{
    const auto unindent = [&] {
        line.text.remove_prefix(std::min(line.text.find_first_not_of(" \t>"), line.text.size()));
    };
    unindent();
    if (!line.text.starts_with('{')) {
        takeGrepPrefix(line);
        takePrefixes(line, line.stamp ? podPrefix : journalPrefix | podPrefix);
        unindent();
    }
    takeDockerJson(line, room);
    return line;
}

std::string_view skipBanner(std::string_view text)
{
    // The max number of lines in a banner, unless the banner ends in the first half of the text.
    constexpr std::size_t longestBanner = 60;
    constexpr std::size_t minStamped = 3;
    constexpr std::array<std::string_view, 6> ofLog{"eader", "EADER", "andidate",
                                                    "erm ",  "Test",  "{\""};
    LineIterator lines(text);
    std::size_t end = 0;
    std::size_t stamped = 0;
    for (TextLine line; stamped < minStamped && lines.next(line);) {
        const auto has = [&](auto word) { return line.text.find(word) != noPosition; };
        if (line.stamp || line.text.starts_with('{') || findTimestamp(line.text)) {
            ++stamped;
        } else if ((line.number > longestBanner && lines.offset() > text.size() / 2) || stamped > 1
                   || std::ranges::any_of(ofLog, has)) {
            return text;
        } else {
            end = lines.offset();
        }
    }
    // Two lines with timestamps suffice if the log ends after them.
    return text.substr(stamped > 1 ? end : 0);
}

std::string_view sourceInPrefix(std::string_view prefix)
{
    const auto belongs = [](char letter) {
        return ascii::isAlnum(letter) || letter == '.' || letter == '-' || letter == '_'
            || letter == '/';
    };
    while (!prefix.empty()) {
        if (takeTimestamp(prefix)) {
            continue;
        }
        const auto word = prefix.substr(
            0,
            static_cast<std::size_t>(std::ranges::find_if_not(prefix, belongs) - prefix.begin()));
        const bool hasLetter = word.find_first_not_of("0123456789.-_/") != noPosition;
        if (hasLetter ? !word.ends_with(".go") : std::ranges::count(word, '.') == 3) {
            return word;
        }
        prefix.remove_prefix(std::min(word.size() + 1, prefix.size()));
    }
    return {};
}

bool anyLineWith(std::string_view text, std::string_view cue,
                 const std::function<bool(const TextLine&)>& visit)
{
    constexpr std::size_t maxLines = 3'000;
    std::string room;
    for (std::size_t seen = 0; seen < maxLines && !text.empty(); ++seen) {
        const auto* found =
            static_cast<const char*>(memmem(text.data(), text.size(), cue.data(), cue.size()));
        if (found == nullptr) {
            break;
        }
        const auto at = static_cast<std::size_t>(found - text.data());
        const auto begin = text.rfind('\n', at) + 1;
        const auto end = std::min(text.find('\n', at), text.size());
        const auto whole = text.substr(begin, end - begin);
        if (visit(stripWrappers({0, whole, whole}, room))) {
            return true;
        }
        text.remove_prefix(end);
    }
    return false;
}

std::string truncationRemark(const InputFile& input)
{
    return "The last line of " + input.name + " is cut, so it is not judged.";
}

bool isFatalLine(std::string_view text)
{
    constexpr std::array<std::string_view, 13> beginnings{"panic: ",
                                                          "fatal error: ",
                                                          "SIGABRT: ",
                                                          "SIGSEGV: ",
                                                          "SIGQUIT: ",
                                                          "SIGBUS: ",
                                                          "Segmentation fault",
                                                          "Assertion failed",
                                                          "terminate called ",
                                                          "*** Aborted at ",
                                                          "Exception in thread \"main\"",
                                                          "thread 'main' panicked",
                                                          "Fatal Python error"};
    return std::ranges::any_of(beginnings, [&](auto each) { return text.starts_with(each); })
        || (text.ends_with("' failed.") && text.find(": Assertion ") != noPosition);
}

bool isContinuationLine(std::string_view text)
{
    constexpr std::array<std::string_view, 14> beginnings{" ",
                                                          "\t",
                                                          "goroutine ",
                                                          "created by ",
                                                          "panic: ",
                                                          "fatal error: ",
                                                          "[signal ",
                                                          "Caused by: ",
                                                          "Exception in thread ",
                                                          "Traceback (most",
                                                          "thread '",
                                                          "stack backtrace:",
                                                          "note: run with ",
                                                          "During handling of"};
    if (std::ranges::any_of(beginnings, [&](auto each) { return text.starts_with(each); })) {
        return true;
    }
    // Accept a frame of a Go stack trace, such as "main.(*Raft).tick(0xc000, …)", or the name of an
    // exception.
    const auto word = text.substr(0, text.find_first_of(" :"));
    const auto call = word.find('(');
    return (call != noPosition && text.ends_with(')')
            && (word.find('.') < call || word.starts_with("panic(")))
        || word.ends_with("Exception") || (word.ends_with("Error") && word != "Error");
}

} // namespace lightcone::real::logs
