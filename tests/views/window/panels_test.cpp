#include "tests/views/real_run.h"
#include "tests/views/window/opened.h"
#include "tests/views/window/painting.h"

#include <QDataStream>
#include <QStyledItemDelegate>
#include <QTableView>

namespace lightcone::window {
namespace {

class Panels : public Opened
{
protected:
    std::unique_ptr<MainWindow> shownWindow()
    {
        auto window = std::make_unique<MainWindow>(
            WindowContext{theme, cursor, run, transport, settings, services});
        window->show();
        settle();
        return window;
    }

    static Dock& dockOf(const MainWindow& window, const char* name)
    {
        return *window.findChild<Dock*>(QLatin1String(name));
    }

    static void expectAllDocked(const MainWindow& window)
    {
        QCoreApplication::sendPostedEvents(nullptr,
                                           QEvent::DeferredDelete); // as an event loop does
        for (const auto* dock : window.findChildren<Dock*>()) {
            EXPECT_EQ(dock->window(), &window) << dock->objectName().toStdString();
        }
        for (const auto* other : QApplication::topLevelWidgets()) {
            EXPECT_TRUE(other == &window || !other->isVisible())
                << other->metaObject()->className();
        }
    }
};

TEST_F(Panels, CannotBeDraggedOrUndocked)
{
    const auto window = shownWindow();
    auto& dock = dockOf(*window, "timeline");
    const auto place = dock.geometry();
    auto& title = *dock.titleBarWidget();
    sendMouse(title, QEvent::MouseButtonPress, {40, 5});
    for (const int y : {-20, -100, -300}) {
        sendMouse(title, QEvent::MouseMove, {40, y});
        expectAllDocked(*window);
    }
    sendMouse(title, QEvent::MouseButtonRelease, {40, -300});
    sendMouse(title, QEvent::MouseButtonDblClick, {40, 5});
    settle();
    expectAllDocked(*window);
    EXPECT_EQ(dock.geometry(), place);
    EXPECT_FALSE(window->dockOptions().testFlag(QMainWindow::GroupedDragging)) << "by their tabs";
}

TEST_F(Panels, ThatFloatInASavedLayoutReturnToTheirPlace)
{
    auto window = shownWindow();
    dockOf(*window, "events").setFloating(true);
    dockOf(*window, "checks").setFloating(true);
    dockOf(*window, "checks").close();
    dockOf(*window, "library").show();
    window->rememberLayout();
    window.reset();

    window = shownWindow();
    expectAllDocked(*window);
    EXPECT_TRUE(dockOf(*window, "events").isVisible());
    EXPECT_GT(dockOf(*window, "events").x(), dockOf(*window, "timeline").x());
    EXPECT_TRUE(dockOf(*window, "checks").isHidden());
    EXPECT_TRUE(dockOf(*window, "library").isVisible()) << "the rest of the layout stays";
}

TEST_F(Panels, ThatFloatAsTabsInASavedLayoutAreDocked)
{
    auto window = shownWindow();
    const std::array names{"flights", "checks"};
    for (const auto* name : names) {
        window->removeDockWidget(&dockOf(*window, name));
    }
    window->rememberLayout();
    // Qt has no function that makes such a window. This is what QMainWindow::saveState() writes.
    auto layout = settings.layout();
    QDataStream more(&layout, QIODevice::Append);
    more << quint8{0xf9} << QRect(50, 50, 400, 300) << quint8{0xfa} << 0 << quint8{Qt::Horizontal}
         << 2;
    for (const auto* name : names) {
        more << quint8{0xfb} << QString::fromLatin1(name) << quint8{1} << 0 << 400 << 100 << 1000;
    }
    settings.setLayout(window->saveGeometry(), layout);
    window.reset();

    window = shownWindow();
    expectAllDocked(*window);
    auto& flights = dockOf(*window, "flights");
    EXPECT_TRUE(flights.isVisible());
    EXPECT_EQ(window->tabifiedDockWidgets(&flights),
              QList<QDockWidget*>{&dockOf(*window, "checks")});
    window->rememberLayout();
    window->actions()["resetLayout"]->trigger();
    settle();
    expectAllDocked(*window);
    window.reset();
    window = shownWindow();
    expectAllDocked(*window);
}

class CellCounter final : public QStyledItemDelegate
{
public:
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option,
                                 const QModelIndex& index) const override
    {
        ++measured;
        return QStyledItemDelegate::sizeHint(option, index);
    }
    mutable int measured = 0;
};

TEST_F(Panels, TheTableOfOperationsMeasuresFewOfItsRows)
{
    CellCounter counter;
    const auto window = shownWindow();
    testing_support::perform(run,
                             "cluster raft clients=8\nrun 1s\nload loop=open rate=400/s\nrun 3s");
    auto& operations = *window->findChild<operations::Operations*>();
    operations.findChild<QTableView*>()->setItemDelegate(&counter);
    const auto& model = operations.model();
    // The rows may arrive while the panel is open, or after it was closed.
    for (const bool open : {true, false}) {
        dockOf(*window, "operations").setVisible(open);
        counter.measured = 0;
        operations.findChild<QComboBox*>()->setCurrentIndex(open ? 1 : 0);
        ASSERT_TRUE(testing_support::waitUntil([&] { return model.settled(); }));
        ASSERT_GT(model.rowCount(), 500);
        EXPECT_GT(counter.measured, 0);
        EXPECT_LT(counter.measured, 200 * model.columnCount());
    }
}

} // namespace
} // namespace lightcone::window
