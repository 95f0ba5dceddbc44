#include "engine/real/logs/input/systemd.h"

#include "engine/core/ascii.h"
#include "engine/real/logs/input/pattern.h"

#include <algorithm>
#include <array>

namespace lightcone::real::logs {
namespace {

/// Returns true for pairs such as "mongodb" and "mongod", or "redis" and "redis-server".
bool areSpellingsOfOneName(std::string_view one, std::string_view other)
{
    constexpr std::array<std::string_view, 7> suffixes{"",        "d",       "b",    "ql",
                                                       "-server", "-member", "-node"};
    if (one.size() < other.size()) {
        std::swap(one, other);
    }
    return !other.empty() && one.starts_with(other)
        && std::ranges::contains(suffixes, one.substr(other.size()));
}

} // namespace

bool UnitChange::isNamedAfter(std::string_view program) const
{
    std::string name(program);
    std::ranges::transform(name, name.begin(), ascii::toLower);
    auto words = unit.empty() ? description : unit.substr(0, unit.find_first_of("@."));
    std::ranges::transform(words, words.begin(), ascii::toLower);
    for (std::string_view rest = words; !rest.empty();) {
        const auto word = rest.substr(0, rest.find_first_of(" \":,"));
        if (areSpellingsOfOneName(word, name)) {
            return true;
        }
        rest.remove_prefix(std::min(word.size() + 1, rest.size()));
    }
    return false;
}

std::optional<UnitChange> unitChangeIn(const TextLine& line)
{
    using Kind = UnitChange::Kind;
    if (!isSystemdLine(line)) {
        return std::nullopt;
    }
    // systemd's lines about starting and stopping name the unit, its description, or both. The
    // pattern excludes user sessions and units that are not services.
    thread_local auto job =
        Pattern::compile(
            R"(^(?<verb>Starting|Started|Stopping|Stopped|Failed to start) )"
            R"((?!target |Session |User |user[@-]|\S+\.(?:scope|slice|socket|timer|mount|path)\b))"
            R"((?:(?<unit>\S+\.service)(?: - )?)?(?<description>.{0,200}?)\.*\s*$)",
            Pattern::Anchors::Text)
            .value();
    // Exit codes 130 and 143 are not failures: a program that handles SIGINT or SIGTERM may exit
    // with 128 plus the signal's number.
    thread_local auto ending =
        Pattern::compile(
            R"(^(?!user[@-])(?<unit>\S+\.service): (?:Deactivated successfully|Succeeded|)"
            R"((?<result>Failed with result)|)"
            R"([Mm]ain process exited(?:.*status=(?:0|130|143|2/INT|15/TERM)\b|(?<failure>.))))",
            Pattern::Anchors::Text)
            .value();
    if (ending.search(line.text)) {
        return UnitChange{!ending.group("result").empty()        ? Kind::GivenUp
                              : !ending.group("failure").empty() ? Kind::Failed
                                                                 : Kind::Stopped,
                          std::string(ending.group("unit"))};
    }
    if (!job.search(line.text)) {
        return std::nullopt;
    }
    const auto verb = job.group("verb");
    return UnitChange{verb == "Stopping"               ? Kind::Stopping
                          : verb == "Stopped"          ? Kind::Stopped
                          : verb.starts_with("Failed") ? Kind::GivenUp
                                                       : Kind::Start,
                      std::string(job.group("unit")), std::string(job.group("description"))};
}

void JournalClock::calibrate(const TextLine& line, const Timestamp& ofProgram)
{
    if (!line.stamp || line.program.empty() || ofProgram.since == Timestamp::Origin::Anything) {
        return;
    }
    auto host = m_offsets.find(line.source);
    host = host != m_offsets.end() ? host : m_offsets.emplace(line.source, Timestamp{}).first;
    host->second = ofProgram;
    host->second.time = std::chrono::round<QuarterHours>(ofProgram.time - line.stamp->time);
}

std::optional<Timestamp> JournalClock::stampOf(const TextLine& line) const
{
    const auto host = m_offsets.find(line.source);
    if (!line.stamp || host == m_offsets.end()) {
        return line.stamp;
    }
    const auto& offset = host->second;
    return Timestamp{std::clamp(line.stamp->time + offset.time, Duration{}, latestStamp),
                     line.stamp->resolution, offset.since, offset.zone};
}

} // namespace lightcone::real::logs
