#pragma once

#include <QFileInfo>
#include <QStringList>

/// Files that are opened together stand where one path does: in the title and among recent files.
namespace lightcone::common::run {

inline QString fileSetOf(const QStringList& paths)
{
    return paths.join(u'\n');
}

inline QStringList pathsIn(const QString& set)
{
    return QFileInfo::exists(set) ? QStringList{set} : set.split(u'\n');
}

/// "n1.log +2"
inline QString nameOfFileSet(const QString& set)
{
    const auto paths = pathsIn(set);
    const auto first = QFileInfo(paths.front()).fileName();
    return paths.size() == 1 ? first : first + QStringLiteral(" +%1").arg(paths.size() - 1);
}

} // namespace lightcone::common::run
