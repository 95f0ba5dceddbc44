#pragma once

#include "engine/lessons/search.h"

#include <QString>
#include <QStringList>

namespace lightcone::common::run {

/// The properties of a lesson that the search looks at.
struct SearchableLesson
{
    QString title{};
    QString englishTitle{};
    QString summary{};
    QStringList topics{};
    bool core = false;
    QString file{};

    /// Copies the properties from any type that has members with the same names.
    static SearchableLesson fromLesson(const auto& lesson, const QString& file)
    {
        return {lesson.title,  lesson.englishTitle, lesson.summary,
                lesson.topics, lesson.core,         file};
    }
};

/// Returns lessons::rankOf() of the typed text for a lesson. `path` is the title of the lesson's
/// learning path. Each lesson file is read only once.
int searchRank(const QString& typed, const SearchableLesson& lesson, const QString& path);

/// Whether the text has Chinese characters.
bool hasIdeographs(const QString& text);

} // namespace lightcone::common::run
