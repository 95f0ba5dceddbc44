#include "tests/views/real_run.h"
#include "views/common/run/causes/value_history_model.h"
#include "views/panels/topology/board_view.h"
#include "views/panels/topology/topology.h"

#include <QTest>

namespace lightcone::panels::topology {
namespace {

using testing_support::waitUntil;

class ShownBoard : public testing::Test
{
protected:
    void SetUp() override
    {
        theme.setReducedMotion(false);
        view.resize(940, 340);
        view.show();
        testing_support::perform(run,
                                 "cluster raft nodes=3 seed=2\nuntil any(role == leader)\n"
                                 "request put x 1\nrun 300ms");
        look(EventId(run.eventCount()));
    }

    void look(EventId event)
    {
        run.cursor().setEvent(event, (*run.trace())[event].at);
        ASSERT_TRUE(waitUntil([&] { return run.state() && run.state()->event == event; }));
    }

    /// The middle of the node's cell with x=1; nothing if it has none.
    [[nodiscard]] std::optional<QPoint> cellOf(NodeId node) const
    {
        for (const auto& item : view.board().board().drawing.items) {
            const auto* text = std::get_if<render::TextItem>(&item.shape);
            if (text != nullptr && text->text == "x=1" && item.hitTarget.node == node) {
                return QPointF(text->at.x, text->at.y - 4).toPoint();
            }
        }
        return std::nullopt;
    }

    common::theme::Theme theme;
    common::run::RunView run;
    Topology view{theme, run.cursor(), run};
};

TEST_F(ShownBoard, AClickOnACellFindsTheEventThatWroteIt)
{
    const auto cell = cellOf(NodeId(2));
    ASSERT_TRUE(cell);
    QTest::mouseClick(view.findChild<BoardView*>(), Qt::LeftButton, {}, cell.value_or(QPoint()));
    const auto& history = run.valueHistory().history();
    ASSERT_TRUE(waitUntil([&] { return !history.changes.empty() && !history.isSearching; }));
    const auto wrote = history.changes.back().change.event;
    EXPECT_EQ((*run.trace())[wrote].node, NodeId(2));
    look(wrote);
    EXPECT_TRUE(cellOf(NodeId(2)));
    look(EventId(wrote.value - 1));
    EXPECT_FALSE(cellOf(NodeId(2)));
}

TEST_F(ShownBoard, MovesWhenACellChangesAndThenRests)
{
    QTest::qWait(100); // changes that follow each other at once are not animated
    look(EventId(3));
    EXPECT_TRUE(view.board().isAnimating());
    EXPECT_TRUE(waitUntil([&] { return !view.board().isAnimating(); }));
    theme.setReducedMotion(true);
    look(EventId(run.eventCount()));
    EXPECT_FALSE(view.board().isAnimating());
}

} // namespace
} // namespace lightcone::panels::topology
