#pragma once

#include "engine/real/cluster/module.h"
#include "engine/real/programs/module.h"
#include "views/common/theme/theme.h"
#include "views/dialogs/connect/connect_dialog.h"
#include "views/dialogs/connect/start_cluster_dialog.h"
#include "views/pages/start/new_run_dialog.h"

#include <QByteArray>
#include <QSettings>
#include <QString>
#include <QStringList>

#include <optional>

namespace lightcone::window {

/// The settings that are kept between two starts: layout, appearance and recent files. They contain
/// no secrets.
class Settings
{
public:
    /// `file` is an alternative settings file, for tests.
    explicit Settings(const QString& file = {});

    [[nodiscard]] QByteArray geometry() const;
    [[nodiscard]] QByteArray layout() const;
    void setLayout(const QByteArray& geometry, const QByteArray& layout);
    void forgetLayout();

    [[nodiscard]] common::theme::ThemeMode mode() const;
    void setMode(common::theme::ThemeMode mode);
    [[nodiscard]] bool reducedMotion() const;
    void setReducedMotion(bool reduced);

    /// The size of text, relative to that of the desktop.
    [[nodiscard]] double textScale() const;
    void setTextScale(double scale);

    /// "en", "zh_CN"; empty: the system's language
    [[nodiscard]] QString language() const;
    void setLanguage(const QString& language);

    /// The address of the playable site that links open; empty if there is none.
    [[nodiscard]] QString site() const;
    void setSite(const QString& address);

    /// Returns at most ten recent files, newest first. Missing files are left out.
    [[nodiscard]] QStringList recent() const;
    void addRecent(const QString& path);
    void forgetRecent();

    /// Returns the text of the mapping with which the recent files at `path` were imported. Empty
    /// if there was none.
    [[nodiscard]] QString mappingOf(const QString& path) const;
    void setMappingOf(const QString& path, const QString& mapping);

    /// The positions of a protocol's nodes, from Topology::placement().
    [[nodiscard]] QString placement(const QString& protocol) const;
    void setPlacement(const QString& protocol, const QString& placement);

    /// The keys of the open charts; empty if the user has not chosen any.
    [[nodiscard]] QStringList charts() const;
    void setCharts(const QStringList& keys);

    /// What the export dialog wrote last.
    struct LastExport
    {
        QString kind;
        QString format;
        QString folder;
    };
    [[nodiscard]] LastExport lastExport() const;
    void setLastExport(const LastExport& last);

    /// Whether the inspector shows all fields of a node.
    [[nodiscard]] bool allFields() const;
    void setAllFields(bool all);

    /// The queries of "run until", newest first.
    [[nodiscard]] QStringList recentQueries() const;
    void addRecentQuery(const QString& question);

    /// The last connection to nodes, without secrets.
    [[nodiscard]] dialogs::connect::ConnectionSettings connection() const;
    void setConnection(const dialogs::connect::ConnectionSettings& connection);

    /// The choices for the last new runs.
    [[nodiscard]] pages::start::NewRunSettings newRun() const;
    void setNewRun(const pages::start::NewRunSettings& remembered);

    /// The last real cluster that was started.
    [[nodiscard]] dialogs::connect::StartPlan cluster() const;
    void setCluster(const dialogs::connect::StartPlan& plan);

    /// The cluster line of the last run of the user's own programs.
    [[nodiscard]] QString program() const;
    void setProgram(const QString& line);

    /// Returns the cluster line last used for this challenge, or else the one last used for any
    /// challenge.
    [[nodiscard]] QString programFor(const QString& challenge) const;
    void setProgramFor(const QString& challenge, const QString& line);

    /// Whether a run has met all targets of the challenge.
    [[nodiscard]] bool hasSolved(const QString& challenge) const;
    void markSolved(const QString& challenge);

    /// The index of the playback speed.
    [[nodiscard]] int pace(int byDefault) const;
    void setPace(int pace);

    /// Whether lessons continue automatically when a text has been read.
    [[nodiscard]] bool autoplay() const;
    void setAutoplay(bool goes);

    /// Whether the user has followed a lesson to its end.
    [[nodiscard]] bool hasFinished(const QString& lesson) const;
    void markFinished(const QString& lesson);

    /// The cluster that was connected last. Never stored, because it has secrets.
    std::optional<real::cluster::ConnectPlan> lastCluster;

    /// The id of the learning path that the user follows; several paths may list the same lesson.
    /// Never stored.
    QString followedPath;

    /// The programs and the real system that the user last started in this window. Never stored.
    std::optional<real::programs::ProgramPlan> lastPrograms;
    std::optional<real::systems::SystemPlan> lastSystem;

    /// Set while the open run is a challenge that restarts when its program changes. Never stored.
    std::optional<real::programs::ProgramChangeDetector> programWatch;

    /// Set while the open run is the result of shrinking a run of programs. Never stored.
    std::optional<real::programs::ShrinkResult> shrunk;

    /// Set while the open run is the worst of several runs of the same programs. Never stored.
    std::optional<real::programs::RepeatResult> repeated;

private:
    void prependToList(const QString& key, const QString& entry, int maximum);

    mutable QSettings m_settings;
};

} // namespace lightcone::window
