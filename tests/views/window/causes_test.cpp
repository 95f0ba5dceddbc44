// As seen by, and Why this value?

#include "tests/views/window/stepping_window.h"
#include "views/common/run/causes/perspective_model.h"
#include "views/common/run/causes/value_history_model.h"
#include "views/panels/causes/perspective_label.h"
#include "views/panels/causes/value_history_label.h"
#include "views/panels/inspector/field_tree.h"
#include "views/panels/topology/board_view.h"

#include <QTextDocumentFragment>

#include <gmock/gmock.h>

namespace lightcone::window {
namespace {

using testing::HasSubstr;

class CausalQuestions : public SteppingWindow
{
protected:
    void openAtEnd(const std::string& scenario, Duration length)
    {
        window().setWindowState(Qt::WindowNoState);
        window().resize(1280, 800);
        files().open(write(QStringLiteral("run.scenario"), scenario));
        ASSERT_TRUE(testing_support::waitUntil([this] { return run().trace() != nullptr; }));
        runFor(length);
        settle();
    }

    template <class Label>
    [[nodiscard]] std::string textOf() const
    {
        return QTextDocumentFragment::fromHtml(child<Label>().text()).toPlainText().toStdString();
    }

    void waitForSearch() const
    {
        ASSERT_TRUE(testing_support::waitUntil([this] {
            return run().valueHistory().history().node
                && !run().valueHistory().history().isSearching;
        }));
        settle();
    }
};

constexpr const char* ledByN1 = "cluster raft nodes=3 preVote=false\nrequest campaign to n1\n"
                                "run 100ms\nrequest put x 4\nrun 100ms\n";

TEST_F(CausalQuestions, ACrashedLeaderLooksAliveToAFollower)
{
    openAtEnd(std::string(ledByN1) + "crash n1\n", std::chrono::milliseconds(260));
    auto& nodes = child<panels::topology::Topology>();
    ASSERT_THAT(nodes.accessibleText(idOf("n1")).toStdString(), HasSubstr("crashed"));
    auto* menu = nodes.nodeMenu(idOf("n2"));
    menu->popup({});
    clickInMenu(*menu, "As seen by n2");
    ASSERT_TRUE(testing_support::waitUntil([this] { return run().perspective().isUpToDate(); }));
    settle();
    EXPECT_THAT(nodes.accessibleText(idOf("n1")).toStdString(),
                testing::AllOf(HasSubstr("leader"), HasSubstr(" ms ago"),
                               testing::Not(HasSubstr("crashed"))));
    EXPECT_TRUE(window().stage().isShown(PanelId::Causes));
    EXPECT_THAT(textOf<panels::causes::PerspectiveLabel>(),
                testing::AllOf(HasSubstr("could have told n2"), HasSubstr("by now: crashed")));

    QTest::mouseClick(&nodes, Qt::LeftButton, {}, cardOf("n2"));
    QTest::keyClick(&nodes, Qt::Key_Escape);
    EXPECT_THAT(nodes.accessibleText(idOf("n1")).toStdString(), HasSubstr("crashed"));
    EXPECT_FALSE(window().stage().panel(PanelId::Causes).offered);
}

TEST_F(CausalQuestions, AFieldLeadsBackToItsRequest)
{
    openAtEnd(ledByN1, std::chrono::milliseconds(200));
    QTest::mouseClick(&child<panels::topology::Topology>(), Qt::LeftButton, {}, cardOf("n1"));
    settle();
    auto& fields = child<panels::inspector::FieldTree>();
    const auto rows =
        fields.model()->match(fields.model()->index(0, 0), Qt::DisplayRole, "commitIndex");
    ASSERT_EQ(rows.size(), 1);
    QTest::mouseClick(fields.viewport(), Qt::LeftButton, {}, fields.visualRect(rows[0]).center());
    waitForSearch();
    EXPECT_THAT(textOf<panels::causes::ValueHistoryLabel>(),
                testing::AllOf(HasSubstr("n1.commitIndex"), HasSubstr("1 → 2"), HasSubstr("Rule: "),
                               HasSubstr("TRIGGERED BY"), HasSubstr("x=4"), HasSubstr("0 → 1"),
                               HasSubstr("no earlier change")));
    const auto& chain = run().valueHistory().selectedChange()->chain;
    EXPECT_EQ((*run().trace())[chain.events.back()].kind, trace::Kind::Request);
    EXPECT_EQ(chain.messages.size(), 3U) << "the request, the entry and its acknowledgement";
    const auto& items = child<panels::timeline::Canvas>().renderedTimeline()->drawing.items;
    for (const auto message : chain.messages) {
        EXPECT_TRUE(std::ranges::any_of(items, [message](const render::DrawingItem& item) {
            const auto* line = std::get_if<render::LineItem>(&item.shape);
            return line != nullptr && item.hitTarget.event == message
                && line->stroke.color == render::ColorRole::Cursor;
        })) << "the chain is highlighted";
    }
}

TEST_F(CausalQuestions, ALogEntryListsItsChanges)
{
    openAtEnd(ledByN1, std::chrono::milliseconds(200));
    auto& board = child<panels::topology::BoardView>();
    QPointF centre;
    ASSERT_TRUE(testing_support::waitUntil([&] {
        for (const auto& item : board.board().drawing.items) {
            const auto* cell = std::get_if<render::RectItem>(&item.shape);
            if (cell != nullptr && item.hitTarget.kind == render::HitTarget::Kind::Cell) {
                const auto& source = board.board().cells.at(item.hitTarget.count);
                if (source.node == idOf("n2") && source.logIndex == 2) {
                    centre = {cell->rect.centre().x, cell->rect.centre().y};
                }
            }
        }
        return !centre.isNull();
    }));
    QTest::mouseClick(&board, Qt::LeftButton, {}, centre.toPoint());
    waitForSearch();
    EXPECT_THAT(textOf<panels::causes::ValueHistoryLabel>(),
                testing::AllOf(HasSubstr("x=4 is committed"), HasSubstr("none → x=4")));
}

TEST_F(CausalQuestions, ALongSearchCanBeCancelledAndResumed)
{
    openAtEnd(std::string(ledByN1) + "load rate=300/s\n", std::chrono::seconds(6));
    auto& model = run().valueHistory();
    model.ask({idOf("n1"), "term"}, "n1.term", EventId(run().eventCount()));
    EXPECT_THAT(textOf<panels::causes::ValueHistoryLabel>(), HasSubstr("Searching, 0 %"));
    model.cancel();
    EXPECT_THAT(textOf<panels::causes::ValueHistoryLabel>(),
                HasSubstr("Search for earlier changes"));
    model.searchEarlier();
    waitForSearch();
    EXPECT_TRUE(model.history().isComplete);
    EXPECT_EQ(model.history().changes.size(), 2U) << "the first value, and the election";
}

} // namespace
} // namespace lightcone::window
