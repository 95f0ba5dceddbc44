/// Orders what is told under a title: the main cost first, and how much of it other faults share.

#include "engine/episodes/account.h"

#include "engine/episodes/findings.h"
#include "engine/episodes/wording/narrator.h"
#include "engine/trace/capabilities.h"

#include <algorithm>

namespace lightcone::episodes {
namespace {

using namespace std::chrono_literals;
using LineRole = Account::Line::Role;

/// All effects of one kind. Its `sharedWith` has the other faults of any of them.
struct EffectSum
{
    Episode all;
    std::uint64_t joint = 0; ///< of its count
};

bool countsRequests(const Episode& effect)
{
    return failuresIn(effect.cost) > 0 || effect.is(Type::Slow, Type::Hanging, Type::Stale);
}

/// Other faults tell their own causes, and "n1 had gone down" only repeats the title.
bool isNeedlessUnder(const Episode& parent, const analysis::Cause& cause)
{
    const auto& faults = cause.faults;
    return (parent.is(Type::Crash, Type::Pause) && cause.waits.empty()
            && cause.obstacles.size() == 1 && faults == parent.parts)
        || (parent.act && parent.kind == Kind::Fault && !faults.empty()
            && std::ranges::find_first_of(faults, parent.parts) == faults.end());
}

void addToSums(std::vector<EffectSum>& sums, Episode effect, const Episode& parent)
{
    std::erase_if(effect.reasons,
                  [&](const Reason& each) { return isNeedlessUnder(parent, each.cause); });
    const auto joint = effect.sharedWith.empty() ? 0 : effect.count;
    const auto same = std::ranges::find_if(sums, [&](const EffectSum& each) {
        return isRepeatOf(each.all, effect) && effect.kind != Kind::CatchUp
            && (countsRequests(effect) || !isCost(effect) || (each.joint > 0) == (joint > 0));
    });
    if (same == sums.end()) {
        sums.push_back({std::move(effect), joint});
        return;
    }
    fold(same->all, effect);
    same->joint += joint;
    for (const auto& other : effect.sharedWith) {
        if (std::ranges::count(same->all.sharedWith, other.event, &Episode::event) == 0) {
            same->all.sharedWith.push_back(other);
        }
    }
}

/// The card's "3 sagas are undone" and "3 requests were undone" are one fact.
void mergeFailures(std::vector<EffectSum>& sums)
{
    for (auto& [failed, joint] : sums) {
        for (auto& row : sums) {
            if (!failed.is(Type::Failed) || !row.all.is(Type::Labelled)
                || row.all.label != failed.label) {
                continue;
            }
            row.joint = joint;
            row.all.cost = failed.cost;
            row.all.reasons = failed.reasons;
            row.all.faults = failed.faults;
            row.all.sharedWith = failed.sharedWith;
            (row.all.count >= failed.count ? failed : row.all).count = 0;
        }
    }
    std::erase_if(sums, [](const EffectSum& each) { return each.all.count == 0; });
}

/// An outage is shared if nearly all requests that sat it out also met an earlier fault.
void shareOutages(std::vector<EffectSum>& sums)
{
    for (auto& [outage, joint] : sums) {
        for (const auto& each : sums) {
            const auto& slow = each.all;
            if (outage.is(Type::Outage) && outage.count == 1 && joint == 0 && slow.is(Type::Slow)
                && 4 * each.joint > 3 * slow.count
                && slow.sharedWith.back().from < outage.from - 100ms
                && std::chrono::abs(slow.from - outage.from) < 100ms && slow.to >= outage.to
                && slow.to < outage.to + 2 * outage.cost.unserved) {
                joint = 1;
                outage.sharedWith = slow.sharedWith;
            }
        }
    }
}

/// An outage leads, unless requests went on failing or being slow for much longer.
void sortByWeight(std::vector<EffectSum>& sums, const Episode& parent)
{
    std::optional<Episode> many;
    for (const auto& each : sums) {
        if (failuresIn(each.all.cost) > 2 || each.all.cost.slow > 20) {
            fold(many ? *many : many.emplace(each.all), each.all);
        }
    }
    const auto least = std::min<Duration>(many ? (many->to - many->from) / 2 : 0s, 1s);
    std::ranges::stable_sort(sums, {}, [&](const EffectSum& sum) {
        const auto& each = sum.all;
        const std::array order{isChange(each),
                               each.is(Type::LostWrite),
                               each.is(Type::Outage) && !isPatchy(each, parent)
                                   && each.cost.unserved > least,
                               failuresIn(each.cost) > 0 || each.is(Type::Stale),
                               each.is(Type::Slow, Type::Hanging),
                               isCost(each),
                               each.kind == Kind::Election,
                               each.kind != Kind::CatchUp};
        return std::tuple(std::ranges::find(order, true) - order.begin(), -each.cost.unserved,
                          -static_cast<std::int64_t>(failuresIn(each.cost)));
    });
}

std::vector<EffectSum> effectSumsOf(const Episode& episode)
{
    std::vector<EffectSum> sums;
    for (const auto& each : episode.consequences) {
        if ((!isChange(each) || !episode.is(Type::Earlier)) && each.kind != Kind::Start) {
            addToSums(sums, each, episode);
        }
    }
    for (const auto& each : episode.sharedWith) {
        if (isChange(episode) && each.calm != Calm::Shared) {
            addToSums(sums, each, episode);
        }
    }
    mergeFailures(sums);
    shareOutages(sums);
    sortByWeight(sums, episode);
    return sums;
}

class Accountant
{
public:
    Accountant(const Episode& episode, const trace::About& about, const picture::Words& words)
        : m_episode(episode)
        , m_about(about)
        , m_words(words)
        , m_narrator(episode, about, words)
        , m_sums(effectSumsOf(episode))
    {
        for (const auto& reason : episode.reasons) {
            m_said.push_back(&reason.cause);
        }
    }

    /// The costs, their causes, and then what the cluster did.
    Account tell() &&
    {
        const auto own = m_narrator.alone();
        add(own.lines);
        if (auto line = m_narrator.verdict(); !line.empty()) {
            m_lines.push_back({std::move(line), LineRole::Cost});
        }
        std::vector<std::string> reactions;
        for (const auto& each : m_sums) {
            auto lines = of(each.all).under(m_episode, m_said);
            if (isChange(each.all)) {
                add(lines);
            } else if (!isCost(each.all)) {
                std::ranges::move(lines, std::back_inserter(reactions));
            } else if (!lines.empty()) {
                tellCost(each, lines);
            }
        }
        tellAftermath();
        tellMinorPart();
        m_causes.resize(std::min<std::size_t>(m_causes.size(), m_episode.act ? 1 : 2));
        add(m_causes, LineRole::Cause);
        add(m_narrator.parts());
        add(reactions);
        return {own.title, std::move(m_lines), own.tone};
    }

private:
    [[nodiscard]] Narrator of(const Episode& episode) const { return {episode, m_about, m_words}; }

    void add(std::span<const std::string> lines, LineRole role = LineRole::Other)
    {
        for (const auto& line : lines) {
            m_lines.push_back({line, role});
        }
    }

    [[nodiscard]] std::string named(const std::vector<Episode>& faults) const
    {
        std::vector<std::string> names;
        std::ranges::transform(faults, std::back_inserter(names),
                               [&](const Episode& each) { return of(each).noun(); });
        return names.size() == 1
            ? names.front()
            : m_narrator.say("other faults ({list})", {{"list", m_narrator.listed(names)}});
    }

    void tellCost(const EffectSum& sum, const std::vector<std::string>& lines)
    {
        m_lines.push_back({lines.front(), LineRole::Cost});
        if (sum.joint > 0) {
            const auto* pattern = !countsRequests(sum.all) ? "It shares that with {other}."
                : sum.joint < sum.all.count
                ? (sum.joint == 1 ? "1 of them also counts under {other}."
                                  : "{number} of them also count under {other}.")
                : sum.joint == 1 ? "It also counts under {other}."
                                 : "All of them also count under {other}.";
            m_lines.back().remark = m_narrator.say(
                pattern,
                {{"number", picture::grouped(sum.joint)}, {"other", named(sum.all.sharedWith)}});
        }
        add(std::span(lines).subspan(1));
        std::ranges::move(of(sum.all).reasons(m_said), std::back_inserter(m_causes));
    }

    /// If requests failed that began well after all their faults were mended.
    void tellAftermath()
    {
        if (m_episode.kind != Kind::Fault || m_episode.to == m_episode.from
            || !trace::capabilitiesOf(m_about).seesTimes) {
            return;
        }
        for (const auto& [each, joint] : m_sums) {
            auto mended = m_episode.to;
            for (const auto& other : each.sharedWith) {
                mended = std::max(mended, other.to);
            }
            if (each.cost.refused + each.cost.failed > 0
                && each.to - each.cost.latency > mended + 500ms) {
                m_lines.push_back({m_narrator.say(
                    joint > 0 ? "Requests still failed {time} after these faults had ended."
                              : "Requests still failed {time} after it had ended.",
                    {{"time", m_narrator.time(each.to - mended)}})});
                return;
            }
        }
    }

    /// Its part in the costs whose main cause is another fault.
    void tellMinorPart()
    {
        const auto& all = m_episode.sharedWith;
        const auto found = std::ranges::find(all, Calm::Shared, &Episode::calm);
        const bool isAll = std::ranges::none_of(m_sums, isCost, &EffectSum::all);
        if (isChange(m_episode) && found != all.end() && (isAll || found->count > 0)) {
            const auto* pattern = found->count == 0 ? "It had a part in the cost of {other}."
                : found->count == 1
                ? "It also held up a request that is counted under {other}."
                : "It also held up {count} requests that are counted under {other}.";
            m_lines.push_back({of(*found).say(pattern, {{"other", named(found->sharedWith)}}),
                               isAll ? LineRole::Cost : LineRole::Other});
        }
    }

    const Episode& m_episode;
    const trace::About& m_about;
    const picture::Words& m_words;
    Narrator m_narrator;
    std::vector<EffectSum> m_sums;
    std::vector<const analysis::Cause*> m_said;
    std::vector<std::string> m_causes;
    std::vector<Account::Line> m_lines;
};

} // namespace

Account accountOf(const Episode& episode, const trace::About& about, const picture::Words& words)
{
    return Accountant(episode, about, words).tell();
}

Wording wordingOf(const Episode& episode, const trace::About& about, const picture::Words& words)
{
    const auto account = accountOf(episode, about, words);
    Wording wording{account.title, {}, account.tone};
    std::ranges::transform(account.lines, std::back_inserter(wording.lines), &Account::Line::whole);
    return wording;
}

} // namespace lightcone::episodes
