// A user who clicks at random. LIGHTCONE_SEEDS=10 lets ten users try, LIGHTCONE_SEED=7 only that
// one. The seed decides what the user does. What the run has done by then depends on the machine.
//
// LIGHTCONE_MINUTES=6 is the long run: each user stays that long, and makes far longer runs.
// The first half of it stays at a million events.
// Without sanitizers, it also reports each step that keeps the window's thread busy for too long.

#include "engine/core/dice.h"
#include "tests/support/seeds.h"
#include "tests/views/window/painting.h"
#include "tests/views/window/random_user_setup.h"
#include "tests/views/window/real_window.h"
#include "views/common/run/selection.h"
#include "views/dialogs/general/find_run_dialog.h"
#include "views/dialogs/general/run_until_dialog.h"
#include "views/pages/start/new_run_dialog.h"
#include "views/panels/charts/plot_view.h"
#include "views/panels/inspector/explanation_view.h"
#include "views/panels/strip/fault_strip.h"
#include "views/panels/timeline/canvas.h"
#include "views/panels/timeline/sequence_diagram_view.h"
#include "views/panels/timeline/watch_row.h"
#include "views/panels/topology/board_view.h"
#include "views/window/stage/divider.h"
#include "views/window/stage/filter_bar.h"

#include <QAbstractItemView>
#include <QDeadlineTimer>
#include <QHeaderView>
#include <QInputDialog>
#include <QListWidget>
#include <QMessageBox>
#include <QSlider>
#include <QTabBar>
#include <QTest>
#include <QThread>

#include <map>

namespace lightcone::window {
namespace {

class RandomUser : public RealWindow
{
protected:
    RandomUser()
    {
        for (const auto signal :
             {&common::run::RunView::opened, &common::run::RunView::branchChanged,
              &common::run::RunView::changed, &common::run::RunView::stateChanged}) {
            QObject::connect(&run(), signal, &m_loop, [this] { checkShown(); });
        }
        QObject::connect(&run().cursor(), &common::theme::Cursor::changed, &m_loop,
                         [this] { checkShown(); });
        QObject::connect(&run(), &common::run::RunView::changed, &m_loop, [this] { count(); });
    }

    /// Goes on until the user has done enough of everything that matters, or for the long run's
    /// time.
    void play(std::uint64_t seed)
    {
        m_dice = Dice(seed);
        m_done.clear();
        m_end = QDeadlineTimer(static_cast<qint64>(m_minutes * 60'000));
        m_longest = {};
        m_maxEvents = 0;
        m_stepBegan = threadTime();
        QTimer::singleShot(0, &m_loop, [this] { step(); });
        m_loop.exec();
        RecordProperty("steps", m_done["step"]);
        if (m_minutes > 0) {
            fmt::print(stderr, "seed {}: up to {} events, longest step {}; {}\n", seed, m_maxEvents,
                       isSanitized ? "not measured" : m_longestStep,
                       testing::PrintToString(m_done));
        } else {
            EXPECT_TRUE(hasDoneEnough()) << testing::PrintToString(m_done);
        }
    }

    std::vector<std::string> freezes;

private:
    bool hasDoneEnough()
    {
        return m_done["step"] >= 500 && m_done["rule"] >= 5 && m_done["link"] >= 2
            && m_done["shortened"] >= 4 && m_done["undo"] >= 4 && m_done["branch"] >= 3
            && m_done["search"] >= 2 && m_done["language"] >= 2 && m_done["drag"] >= 10
            && m_done["filter"] >= 5 && m_done["watch"] >= 3 && m_done["paint"] >= 20
            && m_done["request"] >= 5 && m_done["export"] >= 3 && m_done["edit"] >= 3
            && hasLearnedEnough();
    }

    bool hasLearnedEnough()
    {
        return m_done["try"] >= 2 && m_done["task"] >= 2 && m_done["choice"] >= 2;
    }

    void checkShown() const
    {
        const auto& trace = run().trace();
        const auto& cursor = run().cursor();
        ASSERT_LE(cursor.event().value, run().eventCount()) << "the cursor is beyond the trace";
        for (const auto& state : {run().state(), run().beforeState()}) {
            if (state && state->event) {
                ASSERT_LE(state->event.value, trace->size()) << "the state of another trace";
                ASSERT_EQ(state->now, (*trace)[state->event].at) << "the state of another trace";
            }
        }
    }

    void count()
    {
        m_done["shortened"] += m_events > longRun && run().eventCount() < m_events ? 1 : 0;
        m_done["branch"] += run().snapshot().branches.size() > m_branches ? 1 : 0;
        m_events = run().eventCount();
        m_branches = run().snapshot().branches.size();
        m_maxEvents = std::max(m_maxEvents, m_events);
        if (m_events > (m_minutes > 0 ? hugeRun : 5 * longRun) && run().snapshot().running) {
            run().session().pause(); // keeps the test quick
        }
    }

    /// While the views hear of another trace, paints before the first of them and between some
    /// others. AnotherTrace's tests paint between all, which is too slow here.
    void paintBetween()
    {
        const bool first = m_painted.lock() != run().trace();
        m_painted = run().trace();
        m_changing = m_changing || first;
        if (first || (m_changing && m_paintDice.chance(4.0 / m_between.gaps()))) {
            const auto began = threadTime();
            paintEverything();
            ++m_done["paint"];
            m_stepBegan += threadTime() - began; // the test's own work
        }
    }

    /// A step lasts until the window can take the next input, so late results count too.
    void measureStep()
    {
        const auto now = threadTime();
        const auto took = now - std::exchange(m_stepBegan, now);
        const bool isNewWindow = std::exchange(m_measured, &window()) != &window();
        m_doing += isNewWindow ? ", and a new window" : "";
        if (m_minutes <= 0 || isSanitized) {
            return;
        }
        const auto reported = fmt::format("{} ({}) took {} at {} events", m_done["step"],
                                          m_doing.toStdString(), toText(took), m_events);
        if (took > m_longest) {
            m_longest = took;
            m_longestStep = reported;
        }
        if (took > (isNewWindow ? longestNewWindow : longestStep)) {
            freezes.push_back("step " + reported);
            fmt::print(stderr, "{}\n", freezes.back());
        }
    }

    template <class Items>
    auto anyOf(const Items& items)
    {
        return *std::next(std::begin(items), static_cast<int>(m_dice.below(std::size(items))));
    }

    void step()
    {
        constexpr int maxSteps = 5000;
        const bool waits = QThread::currentThread()->loopLevel() > 1;
        measureStep();
        m_changing = false;
        const bool ends =
            m_minutes > 0 ? m_end.hasExpired() : hasDoneEnough() || m_done["step"] > maxSteps;
        if (!waits && (ends || HasFailure())) {
            m_loop.quit();
            return;
        }
        // First, because a command may open a dialog and wait for the next step.
        QTimer::singleShot(static_cast<int>(m_dice.below(12)), &m_loop, [this] { step(); });
        if (m_dice.chance(0.004)) {
            changeLanguage(); // in the middle of a drag, a search, a menu or a dialog
        }
        if (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) {
            pick(*menu);
        } else if (auto* popup = openPopup()) {
            popup->close();
        } else if (auto* modal = qobject_cast<QDialog*>(QApplication::activeModalWidget())) {
            answer(*modal);
        } else if (!waits // otherwise the window takes no input
                   && (m_waitsUntil.hasExpired() || !run().snapshot().running)) {
            ++m_done["step"];
            m_done["at a million"] += run().eventCount() >= hugeRun ? 1 : 0;
            m_answers = 0;
            dragOn();
            act();
        }
    }

    void changeLanguage()
    {
        trigger(QLocale().language() == QLocale::Chinese ? "english" : "chinese");
        ++m_done["language"];
    }

    void act()
    {
        auto dialogs = window().findChildren<QWidget*>();
        dialogs.removeIf([](QWidget* each) { return !each->isWindow() || !each->isVisible(); });
        const auto choice = m_dice.below(100);
        m_doing = QStringLiteral("open, answer or run");
        if (!dialogs.isEmpty() && choice < 40) {
            use(*anyOf(dialogs));
        } else if (wantsHugeRun() && run().eventCount() < hugeRun) {
            returnToHugeRun();
        } else if (!run().isOpen()) {
            window().open(write(QStringLiteral("busy.scenario"), busyCluster));
            EXPECT_TRUE(run().isOpen());
        } else if (m_inLesson > 0 || (!wantsHugeRun() && m_dice.chance(0.02))) {
            learn();
        } else if (run().snapshot().question) {
            run().session().answer(anyOf(run().snapshot().question->choices));
        } else if (run().eventCount() < longRun && choice < 50) {
            run().session().runFor(std::chrono::seconds(10));
        } else if (m_minutes > 0 && m_dice.chance(0.03)) {
            runLong();
        } else if (m_dice.chance(0.12)) {
            askWhy();
        } else if (m_dice.chance(run().selection().figure() != nullptr ? 0.4 : 0.06)) {
            followRequest();
        } else if (m_dice.chance(wantsHugeRun() || m_done["export"] < 3 ? 0.25 : 0.03)) {
            takeAlong();
        } else if (m_dice.chance(m_done["edit"] < 3 ? 0.3 : 0.12)) {
            useStrip();
        } else if (m_dice.chance(0.25)) {
            look();
        } else if (choice < 55) {
            trigger(anyOf(std::array{"undo", "undo", "undo", "redo", "send", "send", "crash",
                                     "fork", "runFor", "runFor", "toEnd", "goTo", "until"}));
        } else if (choice < 57) {
            changeLanguage();
            trigger("runFor"); // a quick hand opens a dialog before the window is replaced
        } else if (choice < 62) {
            m_doing = QStringLiteral("switch the branch");
            run().session().switchTo(anyOf(run().snapshot().branches).id);
        } else if (choice < 66) {
            aimAtTheNodes();
        } else if (choice < 80) {
            point();
        } else {
            trigger(anyCommand());
        }
    }

    [[nodiscard]] bool wantsHugeRun() const
    {
        return m_minutes > 0 && static_cast<double>(m_end.remainingTime()) > m_minutes * 30'000;
    }

    void returnToHugeRun()
    {
        m_doing = QStringLiteral("return to a million events");
        const auto& branches = run().snapshot().branches;
        if (!window().path().endsWith(QStringLiteral("huge.scenario"))) {
            window().open(write(QStringLiteral("huge.scenario"), hugeCluster));
        } else if (const auto longest =
                       std::ranges::max_element(branches, {}, &session::Branch::events);
                   longest->events >= hugeRun) {
            run().session().switchTo(longest->id);
        } else if (run().session().canRedo()) {
            run().session().redo();
        } else {
            run().session().runFor(std::chrono::seconds(600));
            m_waitsUntil = QDeadlineTimer(std::chrono::seconds(30));
        }
    }

    /// Lets the run grow for a while, as a user does who waits for it.
    void runLong()
    {
        run().session().runFor(std::chrono::seconds(600));
        m_waitsUntil = QDeadlineTimer(static_cast<qint64>(m_dice.below(4000)));
    }

    /// What changes the views and leaves the run alone, mostly.
    void look()
    {
        const auto choice = m_dice.below(10);
        if (choice < 5) {
            beginDrag();
        } else if (choice < 8) {
            filter();
        } else {
            watch();
        }
    }

    template <class... Widgets>
    QWidget* anyShown()
    {
        QList<QWidget*> kinds;
        const auto addOne = [&](auto all) {
            all.removeIf([](const QWidget* each) { return each->visibleRegion().isEmpty(); });
            if (!all.isEmpty()) {
                kinds << anyOf(all);
            }
        };
        (addOne(window().findChildren<Widgets*>()), ...);
        return kinds.isEmpty() ? nullptr : anyOf(kinds);
    }

    QPoint anyPlaceIn(const QWidget& target)
    {
        return {static_cast<int>(m_dice.unit() * target.width()),
                static_cast<int>(m_dice.unit() * target.height())};
    }

    /// The button stays down during the next steps.
    void beginDrag()
    {
        auto* target = anyShown<panels::timeline::Canvas, panels::timeline::WatchRow,
                                panels::topology::Topology, panels::charts::PlotView, QHeaderView,
                                QTabBar, Divider>();
        if (m_dragged || target == nullptr) {
            return;
        }
        m_doing = QStringLiteral("drag ") + QLatin1String(target->metaObject()->className());
        auto at = anyPlaceIn(*target);
        if (const auto* header = qobject_cast<QHeaderView*>(target)) {
            target = header->viewport();
        }
        ++m_done["drag"];
        m_dragged = target;
        m_hand = at;
        sendMouse(*target, QEvent::MouseButtonPress, at);
    }

    /// Grips a fault, the answers or a lane of the overview, or presses the strip's keys.
    void useStrip()
    {
        auto* faults = window().findChild<panels::strip::FaultStrip*>();
        auto* canvas = window().findChild<panels::timeline::Canvas*>();
        const auto shown = faults->runStrip();
        m_doing = QStringLiteral("strip");
        if (!shown || !faults->isVisible()) {
            leavePage(window());
            return;
        }
        if (m_dragged || m_dice.chance(0.4)) {
            for (int i = 0; i < 3; ++i) {
                QTest::keyClick(faults, anyOf(stripKeys),
                                anyOf(std::array{Qt::NoModifier, Qt::ShiftModifier}));
            }
        } else {
            canvas->showOverview();
            m_dragged = anyOf(std::array<QWidget*, 3>{faults, faults, canvas});
            m_hand = anyPlaceIn(*m_dragged);
            if (m_dragged == faults && !shown->bars.empty() && m_dice.chance(0.7)) {
                const auto bar = anyOf(shown->bars).rect;
                m_hand =
                    QPointF(bar.x + anyOf(std::array{0.0, 0.5, 1.0}) * bar.width, bar.centre().y)
                        .toPoint();
            }
            sendMouse(*m_dragged, QEvent::MouseButtonPress, m_hand);
            dragOn();
        }
        m_done["edit"] += faults->editor().isActive() ? 1 : 0;
    }

    void dragOn()
    {
        if (m_dragged) {
            m_hand += QPoint(static_cast<int>(m_dice.between(-200, 200)),
                             static_cast<int>(m_dice.between(-150, 150)));
            sendMouse(*m_dragged, QEvent::MouseMove, m_hand);
        }
        if (m_dragged && m_dice.chance(0.3)) {
            sendMouse(*std::exchange(m_dragged, nullptr), QEvent::MouseButtonRelease, m_hand);
        }
    }

    /// Clicks in the algorithm, or follows a link of Details.
    void askWhy()
    {
        auto* board = window().findChild<panels::topology::BoardView*>();
        auto* details = window().findChild<panels::inspector::ExplanationView*>();
        window().revealPanel(PanelId::Details);
        m_doing = QStringLiteral("ask why");
        if (const auto lines = details->explanation().lines.size();
            lines > 0 && m_dice.chance(0.5)) {
            ++m_done["link"];
            emit details->linkActivated(QString::number(m_dice.below(lines)));
        } else if (trigger("algorithm"); !board->algorithm().controls.empty()) {
            ++m_done["rule"];
            const auto at = anyOf(board->algorithm().controls).rect.centre();
            QTest::mouseClick(board, Qt::LeftButton, {}, QPointF(at.x, at.y).toPoint());
        }
    }

    void filter()
    {
        if (m_dice.chance(0.3)) {
            trigger("operations");
        }
        trigger("filter");
        auto* field = window().findChild<FilterBar*>()->findChild<QLineEdit*>();
        field->setText(anyOf(std::array{"", "kind == drop", "kind == send", "node == n2",
                                        "latency > 5ms", "kind == reply or", "event > 9000"}));
        m_doing = QStringLiteral("filter ") + field->text();
        ++m_done["filter"];
        QTest::keyClick(field, Qt::Key_Return);
    }

    void watch()
    {
        m_doing = QStringLiteral("watch");
        if (auto* row = anyShown<panels::timeline::WatchRow>();
            row != nullptr && m_dice.chance(0.4)) {
            QTest::keyClick(row, anyOf(std::array{Qt::Key_Left, Qt::Key_Right, Qt::Key_Delete}));
        } else if (window().findChild<panels::timeline::Timeline*>()->addWatch(anyOf(
                       std::array{"kind == send", "kind == reply", "count(up) < 3", "all(up)"}))) {
            ++m_done["watch"];
        }
    }

    /// Picks a request or an episode. Then clicks on its figure, its links and its buttons.
    void followRequest()
    {
        const auto* story = window().findChild<QWidget*>("requestStory");
        const auto choice = run().selection().figure() != nullptr ? m_dice.below(6) : 0;
        m_doing = QStringLiteral("request, choice %1").arg(choice);
        m_done["request"] += choice > 0 ? 1 : 0;
        if (choice == 0 && m_dice.chance(0.3)) {
            QTest::keyClick(window().findChild<panels::episodes::EpisodeList*>(),
                            anyOf(std::array{Qt::Key_Up, Qt::Key_Return}));
        } else if (choice == 0) {
            const auto at = run().timeOf(EventId(m_dice.below(run().eventCount() + 1)));
            run().selection().selectRequest({.from = at, .to = at + std::chrono::seconds(1)});
        } else if (choice == 1) {
            auto* figure = window().findChild<panels::timeline::SequenceDiagramView*>()->viewport();
            QTest::mouseClick(figure, Qt::LeftButton, {}, anyPlaceIn(*figure));
        } else if (choice == 2) {
            trigger(anyOf(std::array{"step", "stepBack"}));
        } else if (choice == 3) {
            const QRegularExpression names(
                "showRequest|onlyThisRequest|backToRequest|leaveSelection");
            anyOf(window().findChildren<QToolButton*>(names))->click();
        } else {
            auto* label = anyOf(story->findChildren<QLabel*>());
            emit label->linkActivated(anyOf(label->text().split("href=\"")).section(u'"', 0, 0));
        }
    }

    /// Stays in the lesson for a while: its buttons, sliders and links, and acts in between.
    void learn()
    {
        m_doing = QStringLiteral("lesson");
        // Acts and undos can leave a run whose lesson never comes to its end.
        const bool beginsAgain = m_inLesson == 0 && m_done["step"] > 500 && !hasLearnedEnough();
        m_inLesson = m_inLesson > 0 ? m_inLesson - 1 : beginsAgain ? 120 : 40;
        const auto* panel = window().findChild<pages::lesson::LessonColumn*>();
        if (beginsAgain || !window().lesson().hasTexts()) {
            window().open(write(QStringLiteral("busy.scenario"), busyCluster));
            return;
        }
        if (!panel->isVisible()) {
            window().startLesson();
            return;
        }
        auto buttons = panel->findChildren<QPushButton*>();
        buttons.removeIf([](QWidget* each) { return !each->isVisible() || !each->isEnabled(); });
        auto* slider = panel->findChild<QSlider*>();
        auto* goOn = panel->findChild<QPushButton*>(QStringLiteral("continue"));
        const auto choice = m_dice.below(10);
        if (!window().lesson().hasEnded() && goOn->isEnabled() && choice < 8) {
            goOn->click();
        } else if (choice == 0 && slider != nullptr && slider->isVisible()) {
            slider->setValue(static_cast<int>(m_dice.below(3)));
        } else if (choice == 1) {
            const auto* link = anyOf(std::array{"hint", "solution", "task", "refusal", "now"});
            for (auto* label : panel->findChildren<QLabel*>()) {
                emit label->linkActivated(QLatin1String(link));
            }
        } else if (choice == 2) {
            trigger(anyOf(std::array{"crash", "send", "undo", "step", "play"}));
        } else if (!buttons.isEmpty()) {
            auto* button = anyOf(buttons);
            ++m_done[button->objectName().toStdString()];
            button->click();
        }
    }

    void takeAlong()
    {
        if (m_dice.chance(0.5)) {
            QTest::keyClick(window().findChild<panels::episodes::EpisodeList*>(), Qt::Key_Return);
        }
        trigger(anyOf(std::array{"copyFigure", "copyMermaid", "export", "export"}));
    }

    /// Looks at a preview, and may copy it. It writes no file.
    void useExport(QWidget& dialog)
    {
        auto* list = dialog.findChild<QListWidget*>();
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, anyPlaceIn(*list->viewport()));
        QTest::keyClick(anyOf(dialog.findChildren<QComboBox*>()),
                        anyOf(std::array{Qt::Key_Up, Qt::Key_Down, Qt::Key_End}));
        ++m_done["export"];
        if (auto* copy = dialog.findChild<QPushButton*>("copy");
            copy->isVisible() && m_dice.chance(0.3)) {
            copy->click();
        }
    }

    /// None that leaves the program, or starts processes or an editor.
    QString anyCommand()
    {
        static const QStringList avoided{"quit",      "connect", "startCluster", "ownNodes",
                                         "newLesson", "open",    "shrink",       "fastest"};
        QStringList ids;
        for (const auto& group : window().actions().groups()) {
            for (const auto* action : group.actions) {
                ids << action->objectName();
            }
        }
        ids.removeIf([](const QString& id) { return avoided.contains(id); });
        return anyOf(ids);
    }

    void trigger(const QString& id)
    {
        auto* action = window().actions()[id];
        if (action->isEnabled()) {
            m_doing = id;
            m_done["undo"] += id == QStringLiteral("undo") && run().eventCount() > longRun ? 1 : 0;
            action->trigger();
        }
    }

    /// A node, a button of the toolbar, or the name of a region. Chance alone seldom hits these.
    void aimAtTheNodes()
    {
        using render::HitTarget;
        m_doing = QStringLiteral("aim at the nodes");
        auto* nodes = window().findChild<panels::topology::Topology*>();
        QList<QPoint> places;
        for (const auto& item : nodes->drawing().items) {
            const auto* box = std::get_if<render::RectItem>(&item.shape);
            if (box != nullptr
                && (item.hitTarget.kind == HitTarget::Kind::Region
                    || item.hitTarget.kind == HitTarget::Kind::Node)) {
                places << QPointF(box->rect.centre().x, box->rect.centre().y).toPoint();
            }
        }
        auto buttons = nodes->toolbar().findChildren<QAbstractButton*>();
        buttons.removeIf([](const QWidget* each) { return !each->isVisible(); });
        if (!buttons.isEmpty() && m_dice.chance(0.5)) {
            anyOf(buttons)->click();
        } else if (!places.isEmpty()) {
            QTest::mouseClick(nodes, Qt::LeftButton, {}, anyOf(places));
        }
    }

    /// Points at a picture or a list, and clicks.
    void point()
    {
        QList<QWidget*> targets{window().findChild<panels::timeline::Canvas*>(),
                                window().findChild<panels::strip::FaultStrip*>(),
                                window().findChild<panels::topology::Topology*>()};
        auto* target = anyOf(targets);
        if (m_dice.chance(0.4)) {
            const auto id = anyOf(window().stage().offeredPanels());
            window().revealPanel(id);
            const auto* list = window().stage().panel(id).content->findChild<QAbstractItemView*>();
            target = list != nullptr ? list->viewport() : target;
        }
        m_doing = QStringLiteral("point at ") + target->accessibleName();
        const auto at = anyPlaceIn(*target);
        QHelpEvent help(QEvent::ToolTip, at, target->mapToGlobal(at));
        QApplication::sendEvent(target, &help);
        if (m_dice.chance(0.25)) {
            QContextMenuEvent menu(QContextMenuEvent::Mouse, at, target->mapToGlobal(at));
            QApplication::sendEvent(target, &menu);
        } else {
            QTest::mouseClick(target, Qt::LeftButton, {}, at);
        }
    }

    void pick(QMenu& menu)
    {
        const QPointer action = menu.actions().isEmpty() ? nullptr : anyOf(menu.actions());
        m_doing = QStringLiteral("menu ") + (action ? action->text() : QString());
        menu.close();
        if (action && action->isEnabled() && action->objectName() != QStringLiteral("shrink")) {
            action->trigger();
        }
    }

    void answer(QDialog& dialog)
    {
        constexpr int maxAnswers = 200;
        m_doing = QStringLiteral("dialog ") + dialog.windowTitle();
        const bool isProgress = dialog.inherits("QProgressDialog");
        if (!isProgress && ++m_answers > maxAnswers) {
            ADD_FAILURE() << "the dialog takes no answer: " << dialog.windowTitle().toStdString();
            dialog.reject();
        } else if (auto* input = qobject_cast<QInputDialog*>(&dialog)) {
            if (input->inputMode() == QInputDialog::IntInput) {
                input->setIntValue(static_cast<int>(m_dice.below(run().eventCount() + 1)));
            } else if (m_dice.chance(0.5)) {
                input->setTextValue(
                    anyOf(std::array{"3s", "300ms", "<h1>a & b</h1>", "heal", "file:///site"}));
            }
            input->accept();
            if (input->isVisible()) {
                input->reject(); // the dialog shows an error in the text
            }
        } else if (auto* chooser = qobject_cast<QFileDialog*>(&dialog)) {
            answerChooser(*chooser, m_dice, folder.path());
        } else if (auto* box = qobject_cast<QMessageBox*>(&dialog)) {
            anyOf(box->buttons())->click();
        } else if (m_dice.chance(0.7) && !isProgress) {
            dialog.accept();
        } else {
            dialog.reject();
        }
    }

    /// A window that does not block the main one.
    void use(QWidget& other)
    {
        m_doing = QStringLiteral("window ") + other.windowTitle();
        const auto click = [&other](const char* name) {
            other.findChild<QAbstractButton*>(QLatin1String(name))->click();
        };
        if (m_dice.chance(0.3)) {
            other.close();
        } else if (qobject_cast<dialogs::general::RunUntilDialog*>(&other) != nullptr) {
            other.findChild<QComboBox*>()->setEditText(
                anyOf(std::array{"kind == crash", "count(up) < 3", "kind == reply"}));
            ++m_done["search"];
            click(anyOf(std::array{"first", "next", "previous", "watch"}));
        } else if (qobject_cast<dialogs::exports::ExportDialog*>(&other) != nullptr) {
            useExport(other);
        } else if (qobject_cast<dialogs::general::FindRunDialog*>(&other) != nullptr) {
            other.findChild<QLineEdit*>("question")->setText("kind == drop");
            ++m_done["search"];
            click(anyOf(std::array{"search", "watch"}));
        } else if (auto* start = qobject_cast<pages::start::NewRunDialog*>(&other)) {
            start->selectProtocol(anyOf(std::array{"raft", "paxos", "load_balancer", "saga"}));
            start->findChild<QComboBox*>("regions")->setCurrentIndex(
                static_cast<int>(m_dice.below(4)));
            start->findChild<QRadioButton*>(m_dice.chance(0.7) ? "underLoad" : "singleMessages")
                ->click();
            emit start->runRequested(start->scenario());
        }
    }

    QEventLoop m_loop;
    Dice m_dice;
    std::map<std::string, int> m_done;
    int m_inLesson = 0; ///< steps
    int m_answers = 0; ///< to dialogs, since the last step
    std::uint64_t m_events = 0;
    std::size_t m_branches = 1;
    QPointer<QWidget> m_dragged;
    QPoint m_hand;

    const double m_minutes = qEnvironmentVariable("LIGHTCONE_MINUTES").toDouble();
    QDeadlineTimer m_end;
    QDeadlineTimer m_waitsUntil{0};
    std::uint64_t m_maxEvents = 0;
    QString m_doing; ///< for the report of a long step
    QPointer<MainWindow> m_measured;
    Duration m_stepBegan{};
    Duration m_longest{};
    std::string m_longestStep;

    Dice m_paintDice;
    std::weak_ptr<const trace::Trace> m_painted;
    bool m_changing = false; ///< another trace has arrived since the last step
    BetweenNotifications m_between{*desktop, [this] { paintBetween(); }};
};

TEST_F(RandomUser, CannotCrashTheWindowOrMixTwoTraces)
{
    const auto only = qEnvironmentVariableIntValue("LIGHTCONE_SEED");
    const auto first = static_cast<std::uint64_t>(std::max(only, 1));
    const auto last = only > 0 ? first : test::scaledSeeds(1);
    for (auto seed = first; seed <= last && !HasFailure(); ++seed) {
        SCOPED_TRACE(test::replayCommand(seed));
        play(seed);
    }
    EXPECT_EQ(freezes, std::vector<std::string>()) << "steps that froze the window";
}

} // namespace
} // namespace lightcone::window
