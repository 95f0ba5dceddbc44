#include "engine/real/logs/input/cri_lines.h"

#include "engine/real/logs/input/stamp.h"

#include <algorithm>
#include <cstring>
#include <utility>

namespace lightcone::real::logs {

std::optional<CriRecord> parseCriRecord(std::string_view line)
{
    constexpr std::size_t streamLength = std::string_view(" stdout ").size();
    const auto stampEnd = line.size() > 10 && line[10] == 'T' ? line.find(' ') : line.npos;
    if (stampEnd == line.npos) {
        return std::nullopt;
    }
    auto stamp = line.substr(0, stampEnd);
    const auto stream = line.substr(stampEnd, streamLength);
    const auto rest = line.substr(stampEnd + stream.size());
    const bool isStderr = stream == " stderr ";
    // Further tags may follow the first one, separated by colons.
    const auto tag = rest.substr(0, rest.find_first_of(" :\r"));
    if ((!isStderr && stream != " stdout ") || (tag != "F" && tag != "P") || !takeTimestamp(stamp)
        || !stamp.empty()) {
        return std::nullopt;
    }
    return CriRecord{rest.substr(std::min(rest.find(' '), rest.size() - 1) + 1), isStderr,
                     tag == "P"};
}

void CriLineJoiner::add(std::string_view line, std::string& output)
{
    const auto record = parseCriRecord(line);
    if (!record) {
        output += line;
        return;
    }
    const std::size_t stream = record->isStderr ? 1 : 0;
    auto& pieces = m_pieces[stream];
    const auto content = record->content;
    if (m_skipsLine[stream]) {
        m_skipsLine[stream] = record->isPartial;
    } else if (record->isPartial) {
        pieces += content.substr(0, content.size() - (content.ends_with('\r') ? 1 : 0));
    } else if (pieces.empty()) {
        output += line;
    } else {
        const auto header = line.substr(0, line.size() - content.size());
        output.append(header).append(header.ends_with(' ') ? "" : " ");
        output.append(std::exchange(pieces, {})).append(content);
    }
}

void CriLineJoiner::skipPendingLines()
{
    for (std::size_t stream = 0; stream < m_pieces.size(); ++stream) {
        m_skipsLine[stream] = !std::exchange(m_pieces[stream], {}).empty() || m_skipsLine[stream];
    }
}

void joinCriLines(std::string& text, CriLineJoiner& joiner)
{
    const auto has = [&](std::string_view part) {
        return memmem(text.data(), text.size(), part.data(), part.size()) != nullptr;
    };
    if (joiner.pendingBytes() == 0 && !has(" stdout P") && !has(" stderr P")) {
        return;
    }
    std::string joined;
    joined.reserve(text.size());
    for (std::string_view rest = text; !rest.empty();) {
        const auto line = rest.substr(0, rest.find('\n'));
        joiner.add(line, joined);
        joined += line.size() < rest.size() ? "\n" : "";
        rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    }
    text = std::move(joined);
}

} // namespace lightcone::real::logs
