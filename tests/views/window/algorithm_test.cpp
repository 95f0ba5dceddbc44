#include "tests/views/window/real_window.h"
#include "views/common/run/selection.h"
#include "views/pages/compare/compare_page.h"
#include "views/panels/inspector/code_dialog.h"
#include "views/panels/inspector/explanation_view.h"
#include "views/panels/inspector/field_model.h"
#include "views/panels/inspector/field_tree.h"
#include "views/panels/inspector/inspector.h"
#include "views/panels/topology/board_view.h"

#include <QPlainTextEdit>
#include <QTest>
#include <QTextBlock>

namespace lightcone::window {
namespace {

class WhyWindow : public RealWindow
{
protected:
    void SetUp() override
    {
        window().setWindowState(Qt::WindowNoState);
        window().resize(1280, 800);
        window().open(write(
            "why.scenario",
            R"(cluster two_phase_commit participants=2 latency=20ms data="p1: a=100; p2: b=100"
request transfer a b 1
run 400ms
request transfer a b 2
until applies == asksForVotes within 1s
crash p2
)"));
        runFor(std::chrono::seconds(3));
        ASSERT_TRUE(arrives());
    }

    [[nodiscard]] bool arrives() const
    {
        return testing_support::waitUntil(
            [&] { return run().state() && run().state()->event == run().cursor().event(); });
    }

    [[nodiscard]] panels::topology::BoardView& board() const
    {
        return *window().findChild<panels::topology::BoardView*>();
    }
    [[nodiscard]] panels::inspector::ExplanationView& details() const
    {
        return *window().findChild<panels::inspector::ExplanationView*>();
    }

    [[nodiscard]] bool tells(const QString& text) const
    {
        return testing_support::waitUntil(
            [&] { return details().isVisible() && details().text().contains(text); });
    }

    void follow(std::string_view head) const
    {
        const auto& lines = details().explanation().lines;
        const auto line =
            std::ranges::find_if(lines, [&](auto& each) { return each.head.starts_with(head); });
        ASSERT_NE(line, lines.end()) << head;
        emit details().linkActivated(QString::number(line - lines.begin()));
    }

    void clickRule(std::string_view text) const
    {
        const auto& all = board().algorithm().controls;
        const auto control = std::ranges::find(all, text, &render::RuleControl::text);
        ASSERT_NE(control, all.end()) << text;
        const auto at = control->rect.centre();
        QTest::mouseClick(&board(), Qt::LeftButton, {}, QPointF(at.x, at.y).toPoint());
    }

    /// Clicks something of that kind and of the coordinator in the picture of the nodes.
    void clickNodes(render::HitTarget::Kind kind) const
    {
        auto* nodes = window().findChild<panels::topology::Topology*>();
        for (int y = 0; y < nodes->height(); y += 4) {
            for (int x = 0; x < board().x(); x += 4) {
                const auto subject = nodes->drawing().hitTest({1.0 * x, 1.0 * y}, 5);
                if (subject.kind == kind && subject.node == NodeId(1)) {
                    return QTest::mouseClick(nodes, Qt::LeftButton, {}, {x, y});
                }
            }
        }
        FAIL() << "nothing to click";
    }
};

TEST_F(WhyWindow, TwoClicksSayWhyANodeAborted)
{
    clickNodes(render::HitTarget::Kind::Node);
    ASSERT_TRUE(tells("tm1 aborts transaction 2"));
    window().revealPanel(PanelId::Episodes);
    clickNodes(render::HitTarget::Kind::Node);
    ASSERT_TRUE(tells("tm1 aborts transaction 2"));
    follow("tm1 aborts transaction 2");
    ASSERT_TRUE(tells("p2 crashed"));
    EXPECT_LE(details().width(),
              window().findChild<panels::inspector::Inspector*>()->viewport()->width());
    follow("An operation or a vote");
    EXPECT_EQ(board().algorithm().step, run().cursor().event());
    EXPECT_TRUE(board().algorithm().focused().value().text.starts_with("An operation or a vote"));
}

TEST_F(WhyWindow, StructuresStayFoldedUntilTheyAreAskedFor)
{
    ASSERT_TRUE(board().showAlgorithm("commits"));
    clickRule("Previous use");
    ASSERT_TRUE(tells("tm1 commits transaction 1"));
    const auto& tree = *window().findChild<panels::inspector::FieldTree*>();
    const auto& model = *tree.model();
    const auto changed = [&] {
        return model.match(model.index(0, 0), panels::inspector::FieldModel::ChangedRole, true, -1,
                           Qt::MatchExactly);
    };
    ASSERT_TRUE(testing_support::waitUntil([&] { return changed().size() > 1; }));
    for (const auto& field : changed()) {
        EXPECT_TRUE(!model.hasChildren(field) || tree.isRowHidden(field.row(), {})) << field.row();
    }
    // The explanation gets the step's changes from another thread.
    std::vector<render::ExplanationText::Line> lines;
    auto raw = lines.end();
    ASSERT_TRUE(testing_support::waitUntil([&] {
        lines = details().explanation().lines;
        raw = std::ranges::find(lines, render::ExplanationText::Section::Structures,
                                &render::ExplanationText::Line::part);
        return raw != lines.end();
    }));
    const auto head = QString::fromStdString(raw->head + "</span>");
    EXPECT_FALSE(details().text().contains(head));
    emit details().linkActivated(QString::number(raw - lines.begin()));
    EXPECT_TRUE(details().text().contains(head));
}

TEST_F(WhyWindow, AMessageBetweenTheNodesTellsItsFate)
{
    ASSERT_TRUE(board().showAlgorithm("commits"));
    clickRule("Previous use");
    ASSERT_TRUE(tells("tm1 commits transaction 1"));
    const auto later = run().cursor().instant() + std::chrono::milliseconds(10);
    run().cursor().setInstant(trace::eventAt(*run().trace(), later), later);
    ASSERT_TRUE(arrives());
    window().revealPanel(PanelId::Episodes);
    clickNodes(render::HitTarget::Kind::Flight);
    EXPECT_TRUE(tells("The message reached"));
    EXPECT_EQ(run().cursor().instant(), later);
    window().actions()["step"]->trigger();
    EXPECT_FALSE(run().cursor().message());
}

TEST_F(WhyWindow, AUseOfARuleReplacesTheSelectedRequest)
{
    run().selection().selectRequest({.name = "c1#1"});
    ASSERT_TRUE(testing_support::waitUntil([&] { return run().selection().request() != nullptr; }));
    ASSERT_TRUE(arrives());
    ASSERT_TRUE(board().showAlgorithm("abortsOnSilence"));
    clickRule("Next use");
    EXPECT_FALSE(run().selection().request());
    EXPECT_TRUE(tells("tm1 aborts transaction 2"));
}

TEST_F(WhyWindow, NodesBehindAnEnlargedBoardDoNotZoom)
{
    auto& nodes = *window().findChild<panels::topology::Topology*>();
    nodes.showParts(panels::topology::Topology::VisibleParts::Board);
    const auto width = nodes.layout().find(NodeId(1))->width;
    for (auto* target : std::initializer_list<QWidget*>{&board(), &nodes}) {
        QWheelEvent wheel({4, 4}, {}, {}, {0, 360}, {}, {}, Qt::NoScrollPhase, false);
        QApplication::sendEvent(target, &wheel);
        EXPECT_TRUE(wheel.isAccepted());
        EXPECT_EQ(nodes.layout().find(NodeId(1))->width, width);
    }
}

TEST_F(WhyWindow, TheKeyboardShowsTheCodeAndAClickBreaksTheRule)
{
    window().resize(800, 600); // it has no room for a board
    QApplication::processEvents();
    window().actions()["algorithm"]->trigger();
    ASSERT_FALSE(board().algorithm().controls.empty());
    board().showAlgorithm("commits");
    for (const auto key : {Qt::Key_Down, Qt::Key_Down, Qt::Key_Down, Qt::Key_Return}) {
        QTest::keyClick(&board(), key);
    }
    auto* dialog = window().findChild<panels::inspector::CodeDialog*>();
    ASSERT_NE(dialog, nullptr);
    EXPECT_TRUE(dialog->findChild<QPlainTextEdit*>()->textCursor().block().text().contains(
        "out.write(DecisionRecord"));
    dialog->close();
    clickRule("Break this rule");
    EXPECT_NE(window().findChild<pages::compare::ComparePage*>(), nullptr);
}

} // namespace
} // namespace lightcone::window
