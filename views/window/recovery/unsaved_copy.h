#pragma once

#include "engine/core/error.h"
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
        QString name{}; ///< what the user knows the run by
        QString path{}; ///< the file that was opened; may be empty
        SessionFile sessionFile{};
        bool simulated = true; ///< otherwise the scenario starts real processes
        bool recorded = false; ///< the work is in recordingFile(), not in `session`
        bool damaged = false; ///< `session` is what is left, and the other members are unknown
        friend bool operator==(const Content&, const Content&) = default;
    };

    /// Makes an empty copy in that folder, and the folder if it is missing.
    static Result<std::shared_ptr<UnsavedCopy>> create(const QString& folder);

    /// Takes all copies that have no owner, the newest first. Removes those beyond `maxKept`.
    static std::vector<std::shared_ptr<UnsavedCopy>> takeAbandoned(const QString& folder);

    /// Replaces the content atomically.
    Result<void> write(const Content&);
    [[nodiscard]] Content read() const;
    Result<void> remove();

    /// False if somebody has deleted the copy or its lock.
    [[nodiscard]] bool exists() const { return m_lock.exists(); }
    [[nodiscard]] QString file() const;

    /// Write it ahead of a content that is `recorded`.
    [[nodiscard]] QString recordingFile() const;
    [[nodiscard]] QDateTime writtenAt() const;

    /// The mark outlives a crash, so the next start knows that this copy may have caused it.
    void markOpening(bool opening);
    [[nodiscard]] bool isMarkedOpening() const;

private:
    explicit UnsavedCopy(const QString& folder);
    Result<void> lock();

    QString m_folder;
    QFile m_lock;
};

} // namespace lightcone::window
