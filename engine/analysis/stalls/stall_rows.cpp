#include "engine/analysis/stalls/stall_rows.h"

#include "engine/trace/card_evaluator.h"
#include "engine/trace/card_rows.h"

namespace lightcone::analysis::stalls {
namespace {

StallKind kindOfRow(const node::StallCard& card)
{
    const auto lacks = trace::fieldPathOf(card, "lacks");
    return lacks == "quorum"  ? StallKind::NoQuorum
        : lacks == "member"   ? StallKind::NoMember
        : lacks == "leader"   ? StallKind::NoLeader
        : lacks == "capacity" ? StallKind::Capacity
                              : StallKind::Wait;
}

} // namespace

std::vector<StallRow> stallRowsOf(const trace::RunInfo& about)
{
    constexpr std::size_t maxRows = 64;
    const auto& pictures = about.card.pictures;
    std::vector<StallRow> rows;
    for (std::uint32_t i = 0; i < std::min(pictures.stalls.size(), maxRows); ++i) {
        const auto& card = pictures.stalls[i];
        if (!trace::CardEvaluator(about, &about.parameters).holds(card.when)) {
            continue;
        }
        StallRow row{.row = i + 1,
                     .kind = kindOfRow(card),
                     .episode = std::string(trace::fieldPathOf(card, "episode"))};
        for (const auto& member : about.members) {
            if (trace::CardEvaluator(about, nullptr, member.id)
                    .holds(trace::fieldPathOf(card, "among"))) {
                row.among.push_back(member.id);
            }
        }
        for (auto names = trace::fieldPathOf(card, "wait"); !names.empty();) {
            const auto wait = std::ranges::find(pictures.waits, trace::takeUpTo(names, "|"),
                                                &node::WaitCard::name);
            if (wait != pictures.waits.end()) {
                row.waits.push_back(static_cast<std::uint32_t>(wait - pictures.waits.begin()) + 1);
            }
        }
        rows.push_back(std::move(row));
    }
    return rows;
}

const node::StallCard* cardOf(const Stall& stall, const trace::RunInfo& about)
{
    const auto& cards = about.card.pictures.stalls;
    return stall.row > 0 && stall.row <= cards.size() ? &cards[stall.row - 1] : nullptr;
}

} // namespace lightcone::analysis::stalls
