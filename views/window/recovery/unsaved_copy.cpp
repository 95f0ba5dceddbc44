#include "views/window/recovery/unsaved_copy.h"

#include "engine/core/output_file.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

#include <algorithm>
#include <cerrno>
#include <sys/file.h>
#include <system_error>

namespace lightcone::window {
namespace {

/// The prefix of a copy's last line. That line is a comment, so the file stays a valid scenario.
constexpr const char* copyTrailer = "# unsaved ";
constexpr qint64 maxCopyBytes = qint64{64} << 20;
constexpr auto ownerOnly = QFile::ReadOwner | QFile::WriteOwner;

} // namespace

UnsavedCopy::UnsavedCopy(const QString& folder)
    : m_folder(folder)
    , m_lock(folder + QStringLiteral("/lock"))
{
}

QString UnsavedCopy::file() const
{
    return m_folder + QStringLiteral("/session.scenario");
}

QString UnsavedCopy::recordingFile() const
{
    return m_folder + QStringLiteral("/run.lightcone");
}

QDateTime UnsavedCopy::writtenAt() const
{
    return QFileInfo(file()).lastModified();
}

Result<void> UnsavedCopy::lock()
{
    // NFS locks only a file that is open for writing. A read-only disk allows only reading.
    if (!m_lock.open(m_lock.exists() && !QFileInfo(m_lock).isWritable() ? QIODevice::ReadOnly
                                                                        : QIODevice::ReadWrite,
                     ownerOnly)) {
        return Error{"cannot be written: " + m_lock.errorString().toStdString(),
                     m_lock.fileName().toStdString()};
    }
    if (::flock(m_lock.handle(), LOCK_EX | LOCK_NB) != 0) {
        return Error{"cannot be locked: " + std::generic_category().message(errno),
                     m_lock.fileName().toStdString()};
    }
    return {};
}

Result<std::shared_ptr<UnsavedCopy>> UnsavedCopy::create(const QString& folder)
{
    std::error_code error;
    if (std::filesystem::create_directories(folder.toStdString(), error)) {
        QFile::setPermissions(folder, ownerOnly | QFile::ExeOwner);
    }
    QTemporaryDir made(folder + QStringLiteral("/copy-XXXXXX")); // only its owner can enter it
    if (!made.isValid()) {
        return Error{"cannot be written: "
                         + (error ? error.message() : made.errorString().toStdString()),
                     folder.toStdString()};
    }
    std::shared_ptr<UnsavedCopy> copy(new UnsavedCopy(made.path()));
    if (const auto locked = copy->lock(); !locked) {
        return locked.error();
    }
    made.setAutoRemove(false);
    return copy;
}

std::vector<std::shared_ptr<UnsavedCopy>> UnsavedCopy::takeAbandoned(const QString& folder)
{
    std::vector<std::shared_ptr<UnsavedCopy>> copies;
    if (folder.isEmpty()) {
        return copies;
    }
    const auto anHourAgo = QDateTime::currentDateTime().addSecs(-3600);
    const auto entries =
        QDir(folder).entryInfoList({QStringLiteral("copy-??????")}, QDir::Dirs | QDir::NoSymLinks);
    for (const auto& entry : entries) {
        const std::shared_ptr<UnsavedCopy> copy(new UnsavedCopy(entry.filePath()));
        const auto isWritten = [&copy] { return QFileInfo(copy->file()).isFile(); };
        // Skip a new, empty folder, because the process that created it may be about to lock it.
        if ((!isWritten() && entry.lastModified() > anHourAgo) || !copy->lock()) {
            continue;
        }
        if (isWritten()) {
            copies.push_back(copy);
        } else {
            (void)copy->remove();
        }
    }
    std::ranges::sort(copies, std::greater(), &UnsavedCopy::writtenAt);
    for (; copies.size() > maxKept; copies.pop_back()) {
        (void)copies.back()->remove();
    }
    return copies;
}

Result<void> UnsavedCopy::write(const Content& content)
{
    auto bytes = QByteArray::fromStdString(content.session);
    if (!bytes.endsWith('\n')) {
        bytes += '\n';
    }
    const QJsonObject about{{"name", content.name},
                            {"path", content.path},
                            {"sessionPath", content.sessionFile.path},
                            {"sessionSha256", content.sessionFile.checksum},
                            {"recorded", content.recorded},
                            {"simulated", content.simulated},
                            {"private", content.access == FileAccess::Private},
                            {"sha256", checksumOf(bytes)}};
    bytes += copyTrailer + QJsonDocument(about).toJson(QJsonDocument::Compact) + '\n';
    if (bytes.size() > maxCopyBytes) {
        return fail("the session exceeds the 64 MiB limit for autosave");
    }
    QFile::setPermissions(recordingFile(), ownerOnly);
    return writeFile(file().toStdString(), bytes.toStdString(), FileAccess::Private);
}

UnsavedCopy::Content UnsavedCopy::read() const
{
    QFile in(file());
    const auto bytes =
        in.open(QIODevice::ReadOnly) ? in.read(std::min(in.size(), maxCopyBytes)) : QByteArray();
    const auto start = '\n' + QByteArray(copyTrailer);
    const auto at = bytes.lastIndexOf(start);
    const auto session = at < 0 ? bytes : bytes.left(at + 1);
    const auto about = QJsonDocument::fromJson(bytes.mid(at + start.size())).object();
    if (about["sha256"].toString() != checksumOf(session)) {
        // A recording has its own checksums, so it may still be usable.
        const bool recorded = QFileInfo(recordingFile()).isFile();
        return {.session = session.toStdString(), .recorded = recorded, .damaged = true};
    }
    return {session.toStdString(),
            about["name"].toString(),
            about["path"].toString(),
            {about["sessionPath"].toString(), about["sessionSha256"].toString()},
            about["simulated"].toBool(),
            about["recorded"].toBool(),
            about["private"].toBool(!about["simulated"].toBool()) ? FileAccess::Private
                                                                  : FileAccess::Ordinary};
}

Result<void> UnsavedCopy::remove()
{
    // Remove the scenario file first. Otherwise another process could claim the copy as soon as the
    // lock file is deleted.
    std::error_code error;
    std::filesystem::remove(file().toStdString(), error);
    if (error) {
        return Error{"cannot be removed: " + error.message(), file().toStdString()};
    }
    m_lock.close();
    std::filesystem::remove_all(m_folder.toStdString(), error);
    return {};
}

void UnsavedCopy::markOpening(bool opening)
{
    QFile mark(m_folder + QStringLiteral("/opening"));
    if (opening) {
        // The copy is opened even if it cannot be marked.
        static_cast<void>(mark.open(QIODevice::WriteOnly, ownerOnly));
    } else {
        mark.remove();
    }
}

bool UnsavedCopy::isMarkedOpening() const
{
    return QFile::exists(m_folder + QStringLiteral("/opening"));
}

} // namespace lightcone::window
