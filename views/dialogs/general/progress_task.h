#pragma once

#include "engine/session/session.h"

#include <QEventLoop>
#include <QMessageBox>
#include <QProgressBar>
#include <QProgressDialog>
#include <QThread>
#include <QTimer>

#include <atomic>
#include <functional>
#include <memory>
#include <utility>

namespace lightcone::dialogs::general {

/// Runs long work on another thread, with a dialog that shows its progress and can cancel it.
class ProgressTask final
{
public:
    ProgressTask(QWidget* parent, QString text)
        : m_parent(parent)
        , m_text(std::move(text))
    {
    }

    /// Returns when the work is done and the dialog has closed. Meanwhile the window repaints but
    /// accepts no commands, because a command could close the run that the work uses.
    void run(const std::function<void(const Progress&)>& work)
    {
        constexpr int untilShown = 400; // milliseconds
        Progress progress;
        progress.report = [this](double share) { m_share = static_cast<int>(share * 1000); };
        progress.cancelled = [this] { return m_cancelled.load(); };
        std::unique_ptr<QThread> thread(QThread::create([&] { work(progress); }));
        QEventLoop loop;
        bool done = false;
        QObject::connect(thread.get(), &QThread::finished, &loop, [&] {
            done = true;
            loop.quit();
        });
        QTimer::singleShot(untilShown, &loop, &QEventLoop::quit);
        thread->start();
        loop.exec(QEventLoop::ExcludeUserInputEvents);
        if (!done) {
            showUntil(done, loop);
        }
        thread->wait();
    }

    [[nodiscard]] bool cancelled() const { return m_cancelled; }

private:
    void showUntil(const bool& done, QEventLoop& loop)
    {
        QProgressDialog dialog(m_text, QMessageBox::tr("Cancel"), 0, 1000, m_parent);
        auto* bar = new QProgressBar(&dialog);
        bar->setRange(0, 1000);
        bar->setTextVisible(false); // the bar is too thin for a text
        dialog.setBar(bar);
        dialog.setWindowTitle(QStringLiteral("Lightcone"));
        dialog.setWindowModality(Qt::ApplicationModal);
        QObject::connect(&dialog, &QProgressDialog::canceled, &dialog, [&] {
            m_cancelled = true;
            loop.quit();
        });
        QTimer tick;
        QObject::connect(&tick, &QTimer::timeout, bar, [&] { bar->setValue(m_share); });
        tick.start(50);
        dialog.show();
        loop.exec();
        if (!done && m_cancelled) {
            loop.exec(QEventLoop::ExcludeUserInputEvents);
        }
    }

    QWidget* m_parent;
    QString m_text;
    std::atomic<bool> m_cancelled = false;
    std::atomic<int> m_share = 0;
};

} // namespace lightcone::dialogs::general
