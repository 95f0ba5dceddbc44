#pragma once

#include <QFileInfo>
#include <QStringList>

/// Joins the paths of files that are opened together into one string, which can be used in place of
/// a single path: in the window title and among the recent files.
namespace lightcone::common::run {

inline QString fileSetOf(const QStringList& paths)
{
    return paths.join(u'\n');
}

inline QStringList pathsIn(const QString& set)
{
    return QFileInfo::exists(set) ? QStringList{set} : set.split(u'\n');
}

/// Returns the first file's name and the number of other files: "n1.log +2".
inline QString nameOfFileSet(const QString& set)
{
    const auto paths = pathsIn(set);
    const auto first = QFileInfo(paths.front()).fileName();
    return paths.size() == 1 ? first : first + QStringLiteral(" +%1").arg(paths.size() - 1);
}

} // namespace lightcone::common::run
