#include "engine/real/logs/readers/replay_filter.h"

#include "engine/real/logs/input/lines.h"

#include <algorithm>
#include <span>

namespace lightcone::real::logs {
namespace {

constexpr std::size_t maxRememberedLines = 1'000'000;
constexpr std::size_t maxHeldBytes = 32 << 20;
constexpr std::size_t noReplaySource = 0;

/// Returns the hash of the container or host in the line's prefix. The containers of a pod share
/// TextLine::source, but kubectl replays each container by itself.
std::size_t sourceHashOf(const TextLine& line)
{
    const auto name =
        line.whole.starts_with('[') ? line.whole.substr(0, line.whole.find(']')) : line.source;
    return line.source.empty() ? noReplaySource : std::hash<std::string_view>()(name);
}

/// Hashes the line's text and the timestamp in its prefix. The rest of the prefix is ignored,
/// because Compose pads container names to the longest name so far.
std::size_t contentHashOf(const TextLine& line)
{
    return std::hash<std::string_view>()(line.text)
        + static_cast<std::size_t>(line.stamp.value_or(Timestamp{}).time.count());
}

/// Returns the length of the longest prefix of `later` that is a suffix of `earlier`, using the
/// Knuth-Morris-Pratt algorithm.
std::size_t overlapLength(std::span<const std::size_t> earlier, std::span<const std::size_t> later)
{
    std::vector<std::size_t> borders(later.size() + 1); // KMP's table, by prefix length
    const auto extend = [&](std::size_t length, std::size_t hash) {
        while (length > 0 && later[length] != hash) {
            length = borders[length];
        }
        return later[length] == hash ? length + 1 : 0;
    };
    for (std::size_t i = 1; i < later.size(); ++i) {
        borders[i + 1] = extend(borders[i], later[i]);
    }
    std::size_t length = 0;
    for (const auto hash : earlier.last(std::min(earlier.size(), later.size()))) {
        length = extend(length, hash);
    }
    return length;
}

} // namespace

bool ReplayFilter::Replay::contains(Hash line) const
{
    const auto found = std::ranges::lower_bound(positions, std::pair(line, std::size_t{0}));
    return found != positions.end() && found->first == line;
}

bool ReplayFilter::Replay::takeOccurrence(Hash line)
{
    auto found = std::ranges::lower_bound(positions, std::pair(line, next));
    if (found != positions.end() && found->first == line) {
        next = found->second + 1;
    } else if (found == positions.begin() || (--found)->first != line
               || isRepeated[found->second]) {
        return false;
    }
    isRepeated[found->second] = true;
    isAtNext = true;
    return true;
}

void ReplayFilter::add(std::string_view text)
{
    const auto cleaned = cleanedText(std::string(text));
    TextLine line;
    LineIterator(cleaned).next(line);
    const auto source = sourceHashOf(line);
    const auto hash = contentHashOf(line);
    const auto found = m_replays.find(source);
    if (found == m_replays.end()) {
        return pass(source, nullptr, hash, text);
    }
    auto& replay = found->second;
    if (replay.contains(hash)) {
        const bool isExpected = replay.isAtNext && replay.next < replay.lines.size()
            && replay.lines[replay.next] == hash;
        if ((isExpected || line.stamp || findTimestamp(line.text)) && replay.takeOccurrence(hash)) {
            // Drop the held lines: they precede a replayed line, so they are old too.
            takeHeld(replay);
            return;
        }
        if (replay.next == 0 && !replay.hasNewLines && replay.held.size() < replay.lines.size()) {
            return hold(replay, hash, text);
        }
    }
    release(source, replay);
    pass(source, &replay, hash, text);
}

/// Holds a line back until it is clear whether the line is a replay. Beyond maxHeldBytes, only the
/// hash is kept, because so many known lines in a row are almost certainly a replay.
void ReplayFilter::hold(Replay& replay, Hash line, std::string_view text)
{
    const bool fits = m_heldBytes + text.size() < maxHeldBytes;
    replay.held.emplace_back(line, fits ? std::string(text) + '\n' : "");
    m_heldBytes += replay.held.back().second.size();
}

std::vector<std::pair<ReplayFilter::Hash, std::string>> ReplayFilter::takeHeld(Replay& replay)
{
    for (const auto& each : replay.held) {
        m_heldBytes -= each.second.size();
    }
    return std::exchange(replay.held, {});
}

void ReplayFilter::release(Hash source, Replay& replay)
{
    if (replay.held.empty()) {
        return;
    }
    const auto held = takeHeld(replay);
    std::vector<Hash> hashes;
    for (const auto& each : held) {
        hashes.push_back(each.first);
    }
    const auto repeated = overlapLength(replay.lines, hashes);
    replay.next = repeated > 0 ? replay.lines.size() : 0;
    for (const auto& [hash, text] : std::span(held).subspan(repeated)) {
        if (text.empty()) {
            m_output.reportGap();
        } else {
            pass(source, &replay, hash, std::string_view(text).substr(0, text.size() - 1));
        }
    }
}

void ReplayFilter::pass(Hash source, Replay* replay, Hash line, std::string_view text)
{
    if (replay != nullptr) {
        // Compose's own messages have no prefix, and are never repeated.
        const bool isMessage = source == noReplaySource && m_replays.size() > 1;
        if (!std::exchange(replay->hasNewLines, true) && replay->next < replay->lines.size()
            && !isMessage) {
            m_output.reportGap();
        }
        replay->isAtNext = false;
    }
    m_passed.emplace_back(source, line);
    if (m_passed.size() > maxRememberedLines) {
        m_passed.pop_front();
    }
    m_output.pass(text);
}

void ReplayFilter::flush()
{
    for (auto& [source, replay] : m_replays) {
        release(source, replay);
    }
}

void ReplayFilter::restart()
{
    m_replays.clear();
    m_heldBytes = 0;
    for (const auto& [source, line] : m_passed) {
        auto& replay = m_replays[source];
        replay.positions.emplace_back(line, replay.lines.size());
        replay.lines.push_back(line);
        replay.isRepeated.push_back(false);
    }
    for (auto& each : m_replays) {
        std::ranges::sort(each.second.positions);
    }
}

} // namespace lightcone::real::logs
