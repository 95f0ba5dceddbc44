#include "engine/episodes/total_cost.h"

#include "engine/episodes/findings.h"
#include "engine/episodes/wording/narrator.h"

namespace lightcone::episodes {
namespace {

std::uint64_t waitingIn(const Episode& episode)
{
    auto count = episode.is(Type::Hanging) ? episode.amount : 0;
    for (const auto& each : episode.consequences) {
        count += waitingIn(each);
    }
    return count;
}

} // namespace

TotalCost totalCostOf(const Story& story)
{
    TotalCost total;
    for (const auto& each : story.episodes) {
        if (each.kind != Kind::Start) {
            total.failed += each.cost.failed + each.cost.refused;
            total.unanswered += each.cost.unanswered;
            total.stale += each.cost.stale;
            total.slow += each.cost.slow;
            total.waiting += waitingIn(each);
            total.unserved += each.cost.unserved;
            for (const auto& part : each.consequences) {
                total.unserved -= isPatchy(part, each) ? part.cost.unserved : Duration::zero();
            }
        }
    }
    return total;
}

std::string differenceText(const TotalCost& with, const TotalCost& without,
                           const trace::About& about, const picture::Words& words)
{
    const Episode none;
    const Narrator narrator(none, about, words);
    std::string parts;
    const auto add = [&](const char* pattern, const std::string& one, const std::string& other) {
        if (one != other) {
            parts += "\n• " + narrator.say(pattern, {{"one", one}, {"other", other}});
        }
    };
    add(without.unserved == Duration::zero()    ? "no outage instead of {other}"
            : with.unserved == Duration::zero() ? "{one} of outage instead of none"
                                                : "{one} instead of {other} of outage",
        narrator.time(without.unserved), narrator.time(with.unserved));
    for (const auto& [count, pattern] :
         {std::pair(&TotalCost::unanswered, "{one} instead of {other} unanswered requests"),
          std::pair(&TotalCost::failed, "{one} instead of {other} failed requests"),
          std::pair(&TotalCost::stale, "{one} instead of {other} stale reads"),
          std::pair(&TotalCost::slow, "{one} instead of {other} slow requests"),
          std::pair(&TotalCost::waiting, "{one} instead of {other} waiting requests")}) {
        add(pattern, picture::grouped(without.*count), picture::grouped(with.*count));
    }
    return narrator.say(parts.empty() ? "Without it, the run has as many failed and slow requests."
                                      : "The same run without it has:")
        + parts;
}

} // namespace lightcone::episodes
