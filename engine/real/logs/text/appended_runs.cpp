#include "engine/real/logs/text/appended_runs.h"

#include <set>

namespace lightcone::real::logs {
namespace {

/// A Raft with a leader writes more often than this, if it logs its heartbeats at all.
constexpr Duration silenceBetweenRuns = std::chrono::seconds(2);

constexpr std::size_t linesAhead = 60;
constexpr std::size_t lookAheadCost = 30;
constexpr std::size_t maxCredit = 5 * lookAheadCost;

/// A node that has written this many lines since the first leader has heard of its term.
constexpr std::size_t linesToSettle = 5;

bool isSilence(const std::optional<Stamp>& from, const std::optional<Stamp>& to)
{
    return from && to && abs(to->time - from->time) >= silenceBetweenRuns + to->grain;
}

bool hasRole(const Reading& reading, char initial)
{
    return reading.has(Slot::Role) && (reading[Slot::Role].front() | 0x20) == initial;
}

bool showsLeader(const Reading& reading)
{
    return hasRole(reading, 'l') || reading.has(Slot::SeenWinner) || reading.has(Slot::SeenLeader);
}

std::string_view anyTermOf(const Reading& reading)
{
    const auto term = reading[reading.has(Slot::Term) ? Slot::Term : Slot::SeenTerm];
    return term.empty() ? term
                        : term.substr(std::min(term.find_first_not_of('0'), term.size() - 1));
}

} // namespace

AppendedRuns::AppendedRuns(const Mapping& mapping, LineReader reader)
    : m_unit(mapping.unit)
    , m_reader(std::move(reader))
    , m_termZero(
          Pattern::compile(R"((?<![A-Za-z{])(?:[Tt]erm|T)[ :=]{0,3}0\b)", Pattern::Ends::Text)
              .value())
{
}

std::optional<Stamp> AppendedRuns::stampOf(const Reading& reading) const
{
    return reading.has(Slot::Time) ? readStamp(reading[Slot::Time], m_unit) : reading.line.stamp;
}

/// Other lines may tell of a vote long after it, so they count only in a log without that role.
bool AppendedRuns::showsCampaign(const Reading& reading) const
{
    return m_hasCandidates ? hasRole(reading, 'c') : reading.has(Slot::SeenCandidate);
}

bool AppendedRuns::isBackInTermZero(const Reading& reading)
{
    const auto node = m_linesSinceLeader.find(reading[Slot::Node]);
    return node != m_linesSinceLeader.end() && node->second >= linesToSettle
        && m_termZero.search(reading.searched);
}

AppendedRuns::Boundary AppendedRuns::lookAhead(Lines lines, bool followsSilence)
{
    std::set<std::string> inTermZero;
    std::optional<Stamp> first;
    bool campaigns = false;
    bool isFirstElection = false;
    Reading reading;
    for (std::size_t i = 0; i < linesAhead && m_reader.read(lines, reading); ++i) {
        const auto stamp = stampOf(reading);
        first = first ? first : stamp;
        if (isSilence(first, stamp)) {
            break;
        }
        if (isBackInTermZero(reading)) {
            inTermZero.emplace(reading[Slot::Node]);
        }
        const auto term = anyTermOf(reading);
        const bool isLater = !term.empty() && term != "0" && term != "1";
        campaigns = campaigns || showsCampaign(reading);
        if (!isFirstElection && campaigns && isLater) {
            break;
        }
        isFirstElection = isFirstElection || (campaigns && term == "1");
        followsSilence = followsSilence && (campaigns || (!isLater && !showsLeader(reading)));
        if (isFirstElection && (followsSilence || inTermZero.size() > 1)) {
            return followsSilence ? Boundary::Silence : Boundary::TermZero;
        }
    }
    return Boundary::None;
}

AppendedRuns::Boundary AppendedRuns::before(const Reading& reading, const Lines& from)
{
    const auto stamp = stampOf(reading);
    const bool followsSilence = isSilence(m_last, stamp);
    m_last = stamp ? stamp : m_last;
    auto boundary = Boundary::None;
    m_hasCandidates = m_hasCandidates || hasRole(reading, 'c');
    m_credit = std::min(m_credit + 1, maxCredit);
    // A column of roles says "candidate" in many lines, which must not each cost a look.
    if (m_hasLeader
        && (followsSilence
            || (m_credit >= lookAheadCost
                && (showsCampaign(reading) || isBackInTermZero(reading))))) {
        m_credit -= std::min(m_credit, lookAheadCost);
        boundary = lookAhead(from, followsSilence);
    }
    if (boundary != Boundary::None) {
        m_hasLeader = false;
        m_linesSinceLeader.clear();
    } else if (m_hasLeader = m_hasLeader || showsLeader(reading);
               m_hasLeader && reading.has(Slot::Node)) {
        ++m_linesSinceLeader[std::string(reading[Slot::Node])];
    }
    return boundary;
}

} // namespace lightcone::real::logs
