#pragma once

#include "engine/lessons/search.h"

#include <QString>
#include <QStringList>

namespace lightcone::common::run {

/// What a search reads of a lesson.
struct SearchableLesson
{
    QString title{};
    QString englishTitle{};
    QString summary{};
    QStringList topics{};
    bool core = false;
    QString file{};

    /// From any type that has these members.
    static SearchableLesson fromLesson(const auto& lesson, const QString& file)
    {
        return {lesson.title,  lesson.englishTitle, lesson.summary,
                lesson.topics, lesson.core,         file};
    }
};

/// lessons::rankOf() for a lesson of the path with that title. It reads each file once.
int searchRank(const QString& typed, const SearchableLesson& lesson, const QString& path);

/// Whether the text has Chinese characters.
bool hasIdeographs(const QString& text);

} // namespace lightcone::common::run
