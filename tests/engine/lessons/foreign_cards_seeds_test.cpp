#include "engine/core/dice.h"
#include "tests/engine/lessons/stops.h"

#include <cmath>

/// A file brings its own card, so any path can lead to a value of any kind.
namespace lightcone::render {
namespace {

void addPathsOf(const describe::Shape& shape, const std::string& before, int depth,
                std::vector<std::string>& paths)
{
    for (const auto& field : shape.fields) {
        paths.push_back(field.name);
        paths.push_back(before + field.name);
        if (depth > 0) {
            addPathsOf(*field.shape, before + field.name + ".", depth - 1, paths);
        }
    }
    if (shape.of && depth > 0) {
        addPathsOf(*shape.of, before + "last.", depth - 1, paths);
    }
}

/// All boards of all protocols.
std::vector<node::BoardCard> everyBoardCard()
{
    std::vector<node::BoardCard> cards;
    for (const auto* protocol : node::catalog()) {
        for (auto card : protocol->card().pictures.boards) {
            card.when.clear();
            cards.push_back(std::move(card));
        }
    }
    return cards;
}

bool isFinite(const Drawing& drawing)
{
    return std::ranges::all_of(drawing.items, [](const DrawingItem& item) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        const auto* box = std::get_if<RectItem>(&item.shape);
        return (text == nullptr || std::isfinite(text->at.x + text->at.y))
            && (box == nullptr
                || std::isfinite(box->rect.x + box->rect.y + box->rect.width + box->rect.height));
    });
}

class ForeignCards : public testing::TestWithParam<std::string>
{
};

INSTANTIATE_TEST_SUITE_P(OnTheRunOf, ForeignCards,
                         testing::Values("raft/figure_8", "paxos/duelling_proposers",
                                         "paxos/open_slots", "two_phase_commit/a_deadlock",
                                         "saga/the_card_is_declined", "replication/a_shopping_cart",
                                         "replication/craq", "partitioning/columns",
                                         "partitioning/a_handover",
                                         "load_balancer/the_smooth_sequence"),
                         [](const auto& each) { return session::testName(each.param); });

TEST_P(ForeignCards, AreDrawnInAnySize)
{
    const Stops stops(GetParam());
    auto about = stops.trace().about();
    std::vector<std::string> paths{""};
    for (const auto& shape : {about.card.state, about.card.message, about.card.write}) {
        addPathsOf(*shape, {}, 2, paths);
    }
    Dice dice(1);
    for (const auto& own : everyBoardCard()) {
        for (int round = 0; round < 40; ++round) {
            auto card = own;
            for (auto& field : card.fields) {
                if (dice.below(4) < static_cast<std::uint64_t>(round % 4)) {
                    field.path = paths[dice.below(paths.size())];
                }
            }
            about.card.pictures.boards = {card};
            const auto stop = dice.below(stops.size());
            const Rect place{0, 0, static_cast<double>(1 + dice.below(900)),
                             static_cast<double>(1 + dice.below(600))};
            const auto drawn =
                drawBoard(about, stops.state(stop), round % 5 != 0 ? &stops.trace() : nullptr,
                          stops.options(stop, place), SvgMeasure());
            ASSERT_TRUE(isFinite(drawn.drawing)) << card.kind << " in round " << round;
            for (const auto& cell : drawn.cells) {
                if (const auto* node = stops.state(0).node(cell.node);
                    cell.read && node != nullptr && node->state.exists()) {
                    cell.read(node->state);
                }
            }
        }
    }
}

} // namespace
} // namespace lightcone::render
