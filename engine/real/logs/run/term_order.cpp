/// Where stamps are equal or missing, the election of a term comes before the lines of later terms.

#include "engine/real/logs/run/draft.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace lightcone::real::logs {
namespace {

/// A line with a role waits for the win of the term before its own.
void waitForEarlierTerms(Draft& draft)
{
    std::map<std::uint64_t, Mark> wins;
    std::map<NodeId, std::uint64_t> terms;
    std::vector<std::pair<std::uint64_t, Mark>> rises;
    for (const auto& [mark, facts] : draft.facts) {
        if (!facts.role || !facts.term) {
            continue;
        }
        const auto before = std::exchange(terms[draft[mark].lane], *facts.term);
        if (before > *facts.term) { // Then terms are no clock.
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
            draft.waits.emplace_back(mark, std::prev(later)->second);
        }
    }
}

Duration shiftedStamp(Draft& draft, Mark mark)
{
    return draft[mark].stamp + draft.lane(draft[mark].lane).shift;
}

/// The lowest term that is won or campaigned for, at each time whose order is in doubt. One file
/// has an order of its own, which counts unless its wins contradict it.
std::map<Duration, std::uint64_t> lowestTermsByTime(Draft& draft)
{
    const bool isOneFile = draft.archive->files.size() == 1;
    std::map<Duration, std::uint64_t> lowest;
    std::map<Duration, std::uint64_t> highest;
    std::map<Duration, std::uint64_t> doubted;
    std::map<NodeId, std::pair<std::uint64_t, bool>> last;
    for (const auto& [mark, facts] : draft.facts) {
        const bool leads = facts.role == RaftRole::Leader;
        if (!(leads || (!isOneFile && facts.role == RaftRole::Candidate)) || !facts.term) {
            continue;
        }
        const auto term = *facts.term;
        if (const std::pair now(term, leads); std::exchange(last[draft[mark].lane], now) != now) {
            const auto time = shiftedStamp(draft, mark);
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

std::vector<std::uint32_t> orderByTerms(Draft& draft)
{
    if (!draft.archive->hasTimes) {
        if (!draft.oneClock && draft.clocks.empty() && draft.messageKeys.size() == 1) {
            waitForEarlierTerms(draft);
        }
        return {};
    }
    const auto lowest = lowestTermsByTime(draft);
    if (lowest.empty()) {
        return {};
    }
    std::vector<std::uint32_t> delays;
    for (const auto& [mark, facts] : draft.facts) {
        const auto term = facts.role || !facts.termIsGuess ? facts.term.value_or(0) : 0;
        const auto low = term > 0 ? lowest.find(shiftedStamp(draft, mark)) : lowest.end();
        if (low != lowest.end() && term > low->second) {
            delays.resize(draft.size() + 1);
            delays[mark.value] = static_cast<std::uint32_t>(std::min<std::uint64_t>(
                term - low->second, std::numeric_limits<std::uint32_t>::max()));
        }
    }
    return delays;
}

} // namespace lightcone::real::logs
