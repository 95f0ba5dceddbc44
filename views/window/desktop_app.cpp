#include "views/window/desktop_app.h"

#include "engine/modules/modules.h"
#include "engine/scenario/parser/picture_diagnostics.h"
#include "views/common/run/error_text.h"
#include "views/common/run/files/file_access.h"
#include "views/common/run/files/file_set.h"
#include "views/common/theme/picture_file.h"
#include "views/dialogs/exports/export_job.h"
#include "views/dialogs/exports/offers.h"
#include "views/window/commands/experiment_commands.h"
#include "views/window/commands/opening/live_commands.h"
#include "views/window/commands/opening/log_commands.h"
#include "views/window/recovery/recovery_dialog.h"

#include <QApplication>
#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QDir>
#include <QFileInfo>
#include <QLocale>
#include <QMessageBox>
#include <QPainter>
#include <QRegion>
#include <QThread>
#include <QTimer>
#include <QWindow>

#include <array>
#include <csignal>
#include <cstdlib>
#include <iostream>

namespace lightcone::window {
namespace {

volatile std::sig_atomic_t interrupted = 0;

constexpr int interruptPollMs = 250; ///< milliseconds between two checks for Ctrl+C
/// The longest real time that a scenario may run for a screenshot, in milliseconds.
constexpr int longestRun = 120'000;
/// The longest wait for all views to draw the end of the run, in milliseconds.
constexpr int longestSettle = 10'000;
constexpr int settleTime = 400; ///< the time for views to redraw, in milliseconds

/// Qt's button texts, so that they are translated even without Qt's own translations.
[[maybe_unused]] constexpr std::array buttons{
    QT_TRANSLATE_NOOP("QPlatformTheme", "OK"),      QT_TRANSLATE_NOOP("QPlatformTheme", "Cancel"),
    QT_TRANSLATE_NOOP("QPlatformTheme", "Close"),   QT_TRANSLATE_NOOP("QPlatformTheme", "&Yes"),
    QT_TRANSLATE_NOOP("QPlatformTheme", "&No"),     QT_TRANSLATE_NOOP("QPlatformTheme", "Save"),
    QT_TRANSLATE_NOOP("QPlatformTheme", "Discard"),
};

/// Qt calls exit() when the connection to the display breaks. That would destroy static objects
/// which the run's threads still use. exit() first destroys the calling thread's own objects, so a
/// thread-local guard can end the process before that.
struct EventLoopGuard
{
    ~EventLoopGuard()
    {
        if (isRunning) {
            std::_Exit(EXIT_FAILURE);
        }
    }

    bool isRunning = false;
};

void tell(const QString& sentence)
{
    std::cerr << "lightcone: " << sentence.toStdString() << '\n';
}

int statusOfPicture(const Result<void>& written)
{
    if (!written) {
        tell(common::run::errorText(written.error()));
    }
    return written ? 0 : 2;
}

void waitForPicture(int milliseconds, const std::function<bool()>& done)
{
    const QDeadlineTimer deadline(milliseconds);
    while (!deadline.hasExpired() && !done()) {
        QCoreApplication::processEvents(QEventLoop::AllEvents, 10);
        QThread::msleep(1);
    }
}

} // namespace

DesktopApp::DesktopApp(Services services, CommandLine commandLine, QObject* parent)
    : QObject(parent)
    , m_services(std::move(services))
    , m_commandLine(std::move(commandLine))
    , m_settings(m_commandLine.settings)
    , m_transport(m_cursor, m_run)
    , m_autosave(m_commandLine.picture.isEmpty() ? m_services.unsavedFolder : QString(), m_run)
{
    m_magnifier.setFactor(requestedScale());
    connect(&m_portal, &PortalSettings::changed, this, [this] {
        if (const auto shade = m_portal.colorScheme()) {
            m_theme.setSystemColorScheme(*shade);
        }
        applyScale();
    });
    m_theme.setMode(m_commandLine.mode.value_or(m_settings.mode()));
    m_theme.setReducedMotion(m_settings.reducedMotion());
    m_theme.applyTo(*qApp);
    m_transport.setPace(m_settings.pace(common::run::PlaybackController::defaultPace));
    connect(&m_transport, &common::run::PlaybackController::changed, this,
            [this] { m_settings.setPace(m_transport.chosenPace()); });
    const auto remembered = m_settings.language();
    m_language = !m_commandLine.language.isEmpty() ? m_commandLine.language
        : !remembered.isEmpty()                    ? remembered
                                                   : QLocale::system().name();
    m_translators.setLanguage(m_language);
    connect(&m_replacement, &QTimer::timeout, this, &DesktopApp::replaceWindow);
    const auto listProtocols = [this] {
        if (m_services.listProtocols) {
            m_services.listProtocols(m_services);
        }
    };
    connect(&m_modules, &ModuleWatch::changed, this, [this, listProtocols] {
        listProtocols();
        m_window->showModules();
    });
    listProtocols();
    makeWindow();
}

DesktopApp::~DesktopApp()
{
    m_window.reset();
}

void DesktopApp::makeWindow()
{
    m_window = std::make_unique<MainWindow>(
        WindowContext{m_theme, m_cursor, m_run, m_transport, m_settings, m_services});
    connect(m_window.get(), &MainWindow::languageChosen, this, [this](const QString& language) {
        m_settings.setLanguage(language);
        m_language = language;
        m_replacement.start(0);
    });
    connect(m_window.get(), &MainWindow::textSizeChosen, this, [this](int steps) {
        if (m_window->isPresenting()) {
            return; // A presentation already uses the largest size that fits.
        }
        const auto next = m_magnifier.nearestFactor(requestedScale() + steps * UiScaler::step,
                                                    *m_window->screen());
        m_settings.setTextScale(steps == 0 ? 1 : next / m_portal.textScale());
        applyScale();
    });
    connect(m_window.get(), &MainWindow::presentingChanged, this, [this] {
        // A window that is about to be replaced would show the new layout at the old scale.
        m_window->setUpdatesEnabled(requestedScale() == m_magnifier.factor());
        applyScale();
    });
    m_window->installEventFilter(this);
    auto* files = m_window->findChild<FileCommands*>();
    m_autosave.watch(*files);
    connect(&m_autosave, &Autosave::failed, m_window.get(), &MainWindow::showWarning);
    connect(files, &FileCommands::recoveryRequested, this, [this] { offerRecovery(true); });
}

double DesktopApp::requestedScale() const
{
    const auto& screen = m_window ? *m_window->screen() : *QGuiApplication::primaryScreen();
    return m_window && m_window->isPresenting()
        ? m_magnifier.presentationFactor(screen)
        : m_magnifier.nearestFactor(m_portal.textScale() * m_settings.textScale(), screen);
}

void DesktopApp::applyScale()
{
    if (requestedScale() != m_magnifier.factor()) {
        m_replacement.start(0);
    }
}

/// Tells the run whether the window is hidden. Wayland does not report that a window is minimised,
/// so this also checks whether the window is exposed.
bool DesktopApp::eventFilter(QObject* watched, QEvent* event)
{
    auto* handle = m_window ? m_window->windowHandle() : nullptr;
    if (handle != nullptr && event->type() == QEvent::Show && watched == m_window.get()) {
        handle->installEventFilter(this);
    } else if (handle != nullptr && watched == handle
               && (event->type() == QEvent::Expose || event->type() == QEvent::WindowStateChange)) {
        m_run.setHidden(!handle->isExposed()
                        || handle->windowStates().testFlag(Qt::WindowMinimized));
    }
    return false;
}

void DesktopApp::offerRecovery(bool alsoIfNone)
{
    auto copies = UnsavedCopy::takeAbandoned(m_autosave.folder());
    if (alsoIfNone || !copies.empty()) {
        RecoveryDialog(std::move(copies), m_autosave, *m_window->findChild<FileCommands*>(),
                       m_window.get())
            .exec();
    }
}

/// Replaces the window, but not while one of its commands waits for a dialog or for long work.
void DesktopApp::replaceWindow()
{
    if (thread()->loopLevel() > 1 || QApplication::activeModalWidget() != nullptr
        || QApplication::activePopupWidget() != nullptr) {
        m_replacement.start(interruptPollMs);
        return;
    }
    m_replacement.stop();
    m_translators.setLanguage(m_language);
    const bool isRescaled = requestedScale() != m_magnifier.factor();
    m_magnifier.setFactor(requestedScale());
    const auto old = std::move(m_window);
    const bool wasActive = old->isActiveWindow();
    makeWindow();
    m_window->restoreFrom(*old, isRescaled);
    if (wasActive) {
        m_window->activateWindow(); // Shortcuts only work in the active window.
    }
}

QString DesktopApp::fileToOpen() const
{
    auto paths = common::run::pathsIn(m_commandLine.file);
    for (auto& path : paths) {
        path = QDir::cleanPath(QFileInfo(path).absoluteFilePath());
    }
    return m_commandLine.file.isEmpty() ? m_services.defaultFile : common::run::fileSetOf(paths);
}

int DesktopApp::run()
{
    if (!m_commandLine.picture.isEmpty()) {
        return drawPicture();
    }
    std::signal(SIGINT, [](int) { interrupted = 1; });
    std::signal(SIGTERM, [](int) { interrupted = 1; });
    QTimer look;
    connect(&look, &QTimer::timeout, this, [this] {
        if (interrupted != 0) {
            // There is no save prompt after a signal, so the next start offers to recover the work.
            m_autosave.flush();
            m_window->rememberLayout();
            QCoreApplication::exit(0);
        }
    });
    look.start(interruptPollMs);
    m_portal.connectToBus();
    start();
    thread_local EventLoopGuard guard;
    guard.isRunning = true;
    const int status = QApplication::exec();
    guard.isRunning = false;
    return status;
}

void DesktopApp::start()
{
    m_window->show();
    const auto file = fileToOpen();
    const auto refusals = modules::loadErrors();
    if (const auto diagnostics = scenario::parser::pictureDiagnostics();
        !refusals.empty() || !diagnostics.empty()) {
        QStringList sentences;
        for (const auto& diagnostic : diagnostics) {
            sentences << QString::fromStdString(diagnostic);
        }
        for (const auto& refusal : refusals) {
            sentences << QString::fromStdString(refusal.text());
        }
        auto* box =
            new QMessageBox(QMessageBox::Warning,
                            refusals.empty() ? tr("A protocol's picture definitions have errors")
                                             : tr("A protocol was not loaded"),
                            sentences.join(u'\n'), QMessageBox::Ok, m_window.get());
        box->setTextFormat(Qt::PlainText);
        box->setAttribute(Qt::WA_DeleteOnClose);
        box->open();
    }
    if (m_commandLine.file.isEmpty()) {
        m_window->startPage().show();
    }
    QTimer::singleShot(0, m_window.get(), [this, file] {
        if (m_commandLine.file.isEmpty()) {
            m_window->findChild<LiveCommands*>()->offerInterruptedRecording();
        } else {
            m_window->open(file);
            if (m_commandLine.at) {
                m_transport.goTo(EventId(*m_commandLine.at));
            }
        }
        offerRecovery(false);
    });
}

Result<void> DesktopApp::openForPicture(const QString& file)
{
    if (LogCommands::needsImport(file)) {
        return m_window->logs().openWithoutDialogs(file);
    }
    if (ExperimentCommands::isExperiment(file)) {
        return m_window->experiments().open(file);
    }
    auto opened = m_services.openToEnd(file.toStdString());
    if (!opened) {
        return opened.error();
    }
    m_run.open(std::move(*opened));
    m_window->setPath(file);
    // A saved session is at its end already, and so is a recording that cannot continue.
    if (!m_run.snapshot().opensAt && (!m_run.isRecorded() || m_run.acceptsActs())) {
        m_run.session().play({session::Pace::Kind::Unbounded, 1});
    }
    return {};
}

void DesktopApp::settleRunForPicture(const QString& file)
{
    // Nobody can answer the scenario's questions here, so take the first choice, which continues
    // the run. A run that stops without a question has ended.
    std::size_t answered = 0;
    waitForPicture(longestRun, [this, &answered] {
        const auto snapshot = m_run.session().snapshot();
        if (snapshot.question) {
            if (snapshot.question->line != answered && !snapshot.question->choices.empty()) {
                answered = snapshot.question->line;
                m_run.session().answer(snapshot.question->choices.front());
            }
            return false;
        }
        return snapshot.finished || (!snapshot.running && m_run.eventCount() > 0);
    });
    m_run.session().pause();
    waitForPicture(settleTime, [] { return false; });
    waitForPicture(longestSettle, [this] { return m_window->isUpToDate(); });
    // An imported log opens at its findings, so keep that position unless an event was requested.
    if (m_commandLine.at || !LogCommands::needsImport(file)) {
        m_transport.goTo(EventId(m_commandLine.at.value_or(m_run.eventCount())));
        m_window->resetTimelineView();
    }

    waitForPicture(settleTime, [] { return false; });
    waitForPicture(longestSettle,
                   [this] { return m_window->isUpToDate() && m_run.state() != nullptr; });
}

// Runs the file to its end, lets all views draw, and writes a picture of the window.
int DesktopApp::drawPicture()
{
    const auto file = fileToOpen();
    const QFileInfo out(m_commandLine.picture);
    if (!common::theme::isPictureExtension(out.suffix().toLower())) {
        tell(tr("%1 cannot be written as a picture: its name must end in .png, .pdf or .svg.")
                 .arg(m_commandLine.picture));
        return 2;
    }
    m_theme.setReducedMotion(true);
    m_window->setWindowState(Qt::WindowNoState);
    m_window->resize(m_commandLine.size);
    m_window->show();
    m_window->resetLayout();
    if (const auto opened = openForPicture(file); !opened) {
        tell(common::run::errorText(opened.error()));
        return 2;
    }
    if (m_run.isOpen()) {
        settleRunForPicture(file);
    }
    const auto access = common::run::fileAccessOf(m_run);
    if (m_run.isOpen() && (!m_commandLine.request.isEmpty() || !m_commandLine.episode.isEmpty())) {
        const auto figure = dialogs::exports::ExportOfferFactory(m_theme, m_run)
                                .namedFigureJob(m_commandLine.request.toStdString(),
                                                m_commandLine.episode.toStdString())({});
        return statusOfPicture(figure ? dialogs::exports::writeExportOutput(
                                            *figure, m_theme, m_commandLine.picture, access)
                                      : figure.error());
    }
    waitForPicture(longestRun, [this] { return m_window->experiments().isUpToDate(); });
    waitForPicture(settleTime, [] { return false; });
    const auto written = common::theme::writePicture(
        m_commandLine.picture, m_window->size(),
        [this](QPainter& painter) {
            m_window->render(&painter, QPoint(), QRegion(),
                             QWidget::DrawWindowBackground | QWidget::DrawChildren);
        },
        access);
    return statusOfPicture(written);
}

} // namespace lightcone::window
