#pragma once

#include "engine/core/output_file.h"
#include "views/window/commands/opening/file_commands.h"

#include <QDateTime>
#include <QFile>
#include <QString>

#include <memory>
#include <string>
#include <vector>

namespace lightcone::window {

/// A copy of an unsaved session: a private folder with one scenario and a lock, and with a
/// recording if no scenario can repeat the run. An object holds the lock until it is destroyed or
/// its process ends, so a copy has at most one owner.
class UnsavedCopy
{
public:
    /// How many copies without an owner are kept.
    static constexpr std::size_t maxKept = 20;

    struct Content
    {
        std::string session{}; ///< from Session::toSessionText()
        QString name{}; ///< the run's name as the user sees it
        QString path{}; ///< the file that was opened; may be empty
        SessionFile sessionFile{};
        bool simulated = true; ///< if false, the scenario starts real processes
        bool recorded = false; ///< true if the work is in recordingFile(), not in `session`
        FileAccess access = FileAccess::Private; ///< for a file that the user saves from this copy
        /// True if only a part of `session` is left, and the other members are unknown.
        bool damaged = false;
        friend bool operator==(const Content&, const Content&) = default;
    };

    /// Creates an empty copy in the folder, and creates the folder if it is missing.
    static Result<std::shared_ptr<UnsavedCopy>> create(const QString& folder);

    /// Locks and returns all copies that have no owner, newest first. Removes the copies beyond
    /// `maxKept`.
    static std::vector<std::shared_ptr<UnsavedCopy>> takeAbandoned(const QString& folder);

    /// Replaces the content atomically.
    Result<void> write(const Content&);
    [[nodiscard]] Content read() const;
    Result<void> remove();

    /// False if somebody has deleted the copy or its lock.
    [[nodiscard]] bool exists() const { return m_lock.exists(); }
    [[nodiscard]] QString file() const;

    /// Returns the path of the recording. Write this file before writing a Content with `recorded`
    /// set.
    [[nodiscard]] QString recordingFile() const;
    [[nodiscard]] QDateTime writtenAt() const;

    /// Marks the copy as being opened. The mark survives a crash, so the next start knows that this
    /// copy may have caused the crash.
    void markOpening(bool opening);
    [[nodiscard]] bool isMarkedOpening() const;

private:
    explicit UnsavedCopy(const QString& folder);
    Result<void> lock();

    QString m_folder;
    QFile m_lock;
};

} // namespace lightcone::window
