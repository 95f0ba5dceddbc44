#pragma once

#include "views/pages/start/lesson_path_info.h"
#include "views/window/commands/opening/file_commands.h"

#include <QPointer>

namespace lightcone::search::experiment {
struct ExperimentDesign;
struct Module;
struct ExperimentResults;
} // namespace lightcone::search::experiment
namespace lightcone::pages::experiment {
struct MitigationSearch;
}
namespace lightcone::explain::incidents {
struct Incident;
}
namespace lightcone::session {
struct WhatIfRun;
}

namespace lightcone::window {

/// The commands that start an experiment, open one of its runs, and return to the experiment.
class ExperimentCommands final : public QObject
{
    Q_OBJECT

public:
    ExperimentCommands(const WindowContext& shared, ActionRegistry& actions, FileCommands& files,
                       QWidget& window);

    /// Whether the file is a scenario with the lines of an experiment. Works without the experiment
    /// module.
    static bool isExperiment(const QString& path);

    /// The shipped experiments, for the start page.
    static pages::start::LessonPathInfo shippedExperiments(const Services& services);

    Result<void> open(const QString& path);

    /// Runs the current branch and its what-if variant with many seeds.
    void repeatOverSeeds(const session::WhatIfRun& whatIf);

    /// Searches for the settings that would have mitigated an incident of the current branch.
    void findMitigations(const explain::incidents::Incident& incident);

    void restoreFrom(const ExperimentCommands& old);
    void refresh();
    [[nodiscard]] bool isUpToDate() const;

signals:
    /// The window should show this page, until it is destroyed.
    void pageOpened(QWidget* page);
    void closedWithoutRun();
    void enteringRun();
    void statusReported(const QString& sentence);

private:
    using DesignFactory = std::function<Result<search::experiment::ExperimentDesign>(
        const search::experiment::Module&, const std::string& text, const Progress&)>;

    Result<void> startExperiment(const Result<std::string>& text, const DesignFactory& designer);
    void showExperiment(const search::experiment::ExperimentDesign& design);
    void showMitigations();
    void showPage(QWidget* page);
    void resume();
    void openRun(const QString& scenario, const QString& name, bool plays);
    void askFile(bool ofResult);
    void showError(const Result<void>& done);

    WindowContext m_shared;
    ActionRegistry& m_actions;
    FileCommands& m_files;
    QWidget& m_window;
    QPointer<QWidget> m_page;
    std::shared_ptr<const search::experiment::ExperimentResults>
        m_results; ///< the newest results, which outlive their page
    /// Used instead of m_results for a search for mitigations.
    std::shared_ptr<pages::experiment::MitigationSearch> m_mitigations;
    bool m_isOfOpenRun = false;
};

} // namespace lightcone::window
