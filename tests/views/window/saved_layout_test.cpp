#include "views/window/lesson/calm_layout.h"

#include <QDockWidget>

#include <gtest/gtest.h>

namespace lightcone::window {
namespace {

/// A window with two panels side by side.
struct TwoPanels
{
    TwoPanels()
    {
        left.setObjectName(QStringLiteral("left"));
        right.setObjectName(QStringLiteral("right"));
        left.setMinimumSize(100, 100);
        right.setMinimumSize(100, 100);
        window.addDockWidget(Qt::LeftDockWidgetArea, &left);
        window.splitDockWidget(&left, &right, Qt::Horizontal);
    }

    QMainWindow window;
    QDockWidget left{&window};
    QDockWidget right{&window};
    CalmLayout layout{window, 1};
};

QByteArray layoutOfTwoPanels(QSize size, Qt::Orientation split)
{
    TwoPanels panels;
    panels.window.splitDockWidget(&panels.left, &panels.right, split);
    panels.window.resize(size);
    panels.window.show();
    return panels.layout.usual();
}

TEST(SavedLayout, MayBeTooLargeForAMaximizedWindowThatChangesBeforeItAppears)
{
    TwoPanels panels;
    panels.window.resize(600, 400);
    panels.window.setWindowState(Qt::WindowMaximized);
    ASSERT_TRUE(panels.layout.restore(layoutOfTwoPanels({3000, 2000}, Qt::Horizontal)));
    panels.window.splitDockWidget(&panels.left, &panels.right, Qt::Vertical);
    panels.window.addDockWidget(Qt::TopDockWidgetArea, &panels.right);
    panels.window.show();

    EXPECT_TRUE(panels.window.isMaximized());
    EXPECT_EQ(panels.window.dockWidgetArea(&panels.right), Qt::TopDockWidgetArea);
    EXPECT_LT(panels.right.y(), panels.left.y());
}

} // namespace
} // namespace lightcone::window
