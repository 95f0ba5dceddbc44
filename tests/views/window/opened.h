#pragma once

#include "tests/support/views/fake_session.h"
#include "views/window/main_window.h"

#include <QCoreApplication>
#include <QTemporaryDir>

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

namespace lightcone::window {

using testing_support::FakeSession;

/// An open run with the shared objects of a window.
class Opened : public testing::Test
{
protected:
    Opened()
    {
        auto made = std::make_unique<FakeSession>();
        session = made.get();
        run.open(std::move(made));
        settle();
    }

    void settle()
    {
        for (int i = 0; i < 6; ++i) {
            run.pollSoon();
            QCoreApplication::processEvents();
        }
    }

    [[nodiscard]] std::string last() const
    {
        return session->log.empty() ? "" : session->log.back();
    }

    QTemporaryDir folder;
    common::theme::Theme theme;
    common::run::RunView run;
    common::theme::Cursor& cursor = run.cursor();
    common::run::PlaybackController transport{cursor, run};
    Settings settings{folder.filePath(QStringLiteral("settings.ini"))};
    Services services{
        {}, [](const QString&) { return std::vector<panels::library::LessonGroup>(); }, {}, {}};
    FakeSession* session = nullptr;
};

} // namespace lightcone::window
