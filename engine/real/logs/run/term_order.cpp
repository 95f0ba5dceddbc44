/// This file orders events whose timestamps are equal or missing: the election of a term comes
/// before the lines of later terms.

#include "engine/real/logs/run/draft.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace lightcone::real::logs {
namespace {

/// Orders each node's first role line of a term after the last win of an earlier term.
void waitForEarlierTerms(RunDraft& runDraft)
{
    std::map<std::uint64_t, EventRef> wins;
    std::map<NodeId, std::uint64_t> terms;
    std::vector<std::pair<std::uint64_t, EventRef>> rises;
    for (const auto& [mark, facts] : runDraft.facts) {
        if (!facts.role || !facts.term) {
            continue;
        }
        const auto before = std::exchange(terms[runDraft[mark].lane], *facts.term);
        if (before > *facts.term) { // A term has decreased, so terms cannot order the events.
            return;
        }
        if (before < *facts.term) {
            rises.emplace_back(*facts.term, mark);
        }
        if (facts.role == RaftRole::Leader) {
            wins.try_emplace(*facts.term, mark);
        }
    }
    for (const auto& [term, mark] : rises) {
        if (const auto later = wins.lower_bound(term); later != wins.begin()) {
            runDraft.waits.emplace_back(mark, std::prev(later)->second);
        }
    }
}

Duration shiftedStamp(RunDraft& runDraft, EventRef eventRef)
{
    return runDraft[eventRef].stamp + runDraft.lane(runDraft[eventRef].lane).shift;
}

/// Returns, for each timestamp whose events have an uncertain order, the lowest term that is won or
/// campaigned for. The line order of a single file is trusted, unless its wins are out of term
/// order.
std::map<Duration, std::uint64_t> lowestTermsByTime(RunDraft& runDraft)
{
    const bool isOneFile = runDraft.archive->files.size() == 1;
    std::map<Duration, std::uint64_t> lowest;
    std::map<Duration, std::uint64_t> highest;
    std::map<Duration, std::uint64_t> doubted;
    std::map<NodeId, std::pair<std::uint64_t, bool>> last;
    for (const auto& [mark, facts] : runDraft.facts) {
        const bool leads = facts.role == RaftRole::Leader;
        if (!(leads || (!isOneFile && facts.role == RaftRole::Candidate)) || !facts.term) {
            continue;
        }
        const auto term = *facts.term;
        if (const std::pair now(term, leads);
            std::exchange(last[runDraft[mark].lane], now) != now) {
            const auto time = shiftedStamp(runDraft, mark);
            auto& low = lowest.try_emplace(time, term).first->second;
            low = std::min(low, term);
            highest[time] = std::max(highest[time], term);
            if (!isOneFile || term < highest[time]) {
                doubted[time] = low;
            }
        }
    }
    return doubted;
}

} // namespace

std::vector<std::uint32_t> orderByTerms(RunDraft& runDraft)
{
    if (!runDraft.archive->hasTimes) {
        if (!runDraft.oneClock && runDraft.clocks.empty() && runDraft.messageKeys.size() == 1) {
            waitForEarlierTerms(runDraft);
        }
        return {};
    }
    const auto lowest = lowestTermsByTime(runDraft);
    if (lowest.empty()) {
        return {};
    }
    std::vector<std::uint32_t> delays;
    for (const auto& [mark, facts] : runDraft.facts) {
        const auto term = facts.role || !facts.termIsGuess ? facts.term.value_or(0) : 0;
        const auto low = term > 0 ? lowest.find(shiftedStamp(runDraft, mark)) : lowest.end();
        if (low != lowest.end() && term > low->second) {
            delays.resize(runDraft.size() + 1);
            delays[mark.value] = static_cast<std::uint32_t>(std::min<std::uint64_t>(
                term - low->second, std::numeric_limits<std::uint32_t>::max()));
        }
    }
    return delays;
}

} // namespace lightcone::real::logs
