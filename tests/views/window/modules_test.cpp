#include "engine/modules/modules.h"
#include "tests/support/partial_build.h"
#include "tests/views/real_run.h"
#include "tests/views/window/real_window.h"

#include <QMessageBox>
#include <QTemporaryFile>

namespace lightcone::window {
namespace {

using testing_support::PartialBuild;

class GrowingWindow : public RealWindow
{
protected:
    /// What the window answers to a command; empty if it shows no message.
    QString answerTo(const char* command)
    {
        QString text;
        QTimer::singleShot(0, &window(), [&text] {
            if (auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget())) {
                text = box->text();
                box->accept();
            }
        });
        window().actions()[QString::fromLatin1(command)]->trigger();
        QCoreApplication::processEvents();
        return text;
    }
};

TEST_F(GrowingWindow, SaysWhatIsNotBuiltUntilItIsThere)
{
    if (!PartialBuild::begin()) {
        return;
    }
    window().startPage().show();
    const auto* paths = window().findChild<QLabel*>("missingPaths");
    EXPECT_TRUE(paths->isVisible() && paths->text().contains("two phase commit"));
    EXPECT_TRUE(answerTo("connect").contains("not built yet: real nodes"));
    EXPECT_TRUE(answerTo("ownNodes").contains("not built yet: your programs"));
    for (const auto& name : modules::unbuiltModules()) {
        PartialBuild::finish(name);
    }
    EXPECT_TRUE(testing_support::waitUntil([paths] { return paths->isHidden(); }));
    EXPECT_TRUE(window().findChild<QLabel*>("missing")->isHidden());
    EXPECT_TRUE(answerTo("connect").isEmpty());
}

TEST_F(GrowingWindow, PromisesNothingAfterTheBuildHasFailed)
{
    if (!PartialBuild::begin()) {
        return;
    }
    window().startPage().show();
    const auto* paths = window().findChild<QLabel*>("missingPaths");
    QTemporaryFile mark;
    ASSERT_TRUE(mark.open());
    qputenv("LIGHTCONE_BUILD_FAILED", QFile::encodeName(mark.fileName()));
    EXPECT_TRUE(testing_support::waitUntil(
        [paths] { return paths->text().contains("could not be built"); }));
    EXPECT_TRUE(answerTo("connect").contains("could not be built"));
    qunsetenv("LIGHTCONE_BUILD_FAILED");
}

} // namespace
} // namespace lightcone::window
