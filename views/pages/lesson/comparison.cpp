#include "views/pages/lesson/comparison.h"

#include "views/common/theme/text.h"

#include <algorithm>
#include <cmath>

namespace lightcone::pages::lesson {

using lessons::ComparedMetric;
using render::ColorRole;

namespace {

constexpr double maxDots = 30;

class ComparisonHtmlWriter
{
public:
    ComparisonHtmlWriter(const lessons::ComparedChoices& compared,
                         const common::theme::Theme& theme)
        : m_compared(compared)
        , m_theme(theme)
    {
    }

    [[nodiscard]] QString html() const
    {
        return (m_compared.isLessonsOwn ? bars() : table())
            + notes(m_compared.notes, ColorRole::Muted)
            + notes(m_compared.failures, ColorRole::Bad);
    }

private:
    [[nodiscard]] QString colour(ColorRole color) const { return m_theme.colorOf(color).name(); }

    static QString escaped(const std::string& text) { return q(text).toHtmlEscaped(); }

    [[nodiscard]] QString notes(const std::vector<std::string>& texts, ColorRole color) const
    {
        QString html;
        for (const auto& text : texts) {
            html +=
                QStringLiteral(R"(<p style="color:%1">%2</p>)").arg(colour(color), escaped(text));
        }
        return html;
    }

    [[nodiscard]] QString table() const
    {
        auto html = QStringLiteral(R"(<table width="100%" cellpadding="2"><tr><td></td>)");
        for (const auto& name : m_compared.names) {
            html +=
                QStringLiteral(R"(<td align="right" valign="bottom" width="29%"><b>%1</b></td>)")
                    .arg(escaped(name));
        }
        for (const auto& figure : m_compared.metrics) {
            html += QStringLiteral("</tr><tr><td>%1</td>").arg(escaped(figure.title));
            for (std::size_t side = 0; side < 2; ++side) {
                html += QStringLiteral(
                            R"(<td align="right" style="white-space:nowrap;color:%1">%2</td>)")
                            .arg(colour(figure.better == side ? ColorRole::Good : ColorRole::Text),
                                 q(figure.texts.at(side)));
            }
        }
        return html + QStringLiteral("</tr></table>");
    }

    [[nodiscard]] QString bar(const ComparedMetric& figure, std::size_t side, ColorRole color) const
    {
        const auto [number, isTime, whole] = figure.values.at(side);
        const auto value = std::max(number.value_or(0), 0.0);
        if (whole && !isTime && *whole <= maxDots && value <= *whole
            && value == std::round(value)) {
            const auto dots = [](double count) {
                return QString(std::llround(count), QChar(u'●'));
            };
            return QStringLiteral(R"(<span style="font-size:%1px"><span style="color:%2">%3</span>)"
                                  R"(<span style="color:%4">%5</span></span>)")
                .arg(QString::number(*whole > maxDots / 2 ? 9 : 15), colour(color), dots(value),
                     colour(ColorRole::Line), dots(*whole - value));
        }
        return barHtml(value > 0 ? value / figure.maxValue : 0, color, m_theme);
    }

    [[nodiscard]] QString bars() const
    {
        QString html;
        for (const auto& figure : m_compared.metrics) {
            html +=
                QStringLiteral(R"(<p style="margin-bottom:2px"><b>%1</b></p><table width="100%">)")
                    .arg(escaped(figure.title));
            for (std::size_t side = 0; side < 2; ++side) {
                const auto color = figure.better == side ? ColorRole::Good
                    : figure.better                      ? ColorRole::Bad
                                                         : ColorRole::Calm;
                html +=
                    QStringLiteral(
                        R"(<tr><td>%1</td><td align="right" style="color:%2"><b>%3</b></td></tr>)"
                        R"(<tr><td colspan="2" style="padding-bottom:4px">%4</td></tr>)")
                        .arg(escaped(m_compared.names.at(side)), colour(color),
                             q(figure.texts.at(side)), bar(figure, side, color));
            }
            html += QStringLiteral("</table>");
        }
        return html;
    }

    const lessons::ComparedChoices& m_compared;
    const common::theme::Theme& m_theme;
};

} // namespace

QString comparisonHtml(const std::optional<lessons::ComparedChoices>& compared,
                       const common::theme::Theme& theme)
{
    return compared ? ComparisonHtmlWriter(*compared, theme).html() : QString();
}

QString barHtml(double share, ColorRole color, const common::theme::Theme& theme)
{
    const auto filled = share > 0 ? std::max(std::llround(100 * share), 1LL) : 0;
    const auto cell = [&](long long percent, ColorRole fill) {
        return percent <= 0
            ? QString()
            : QStringLiteral(R"(<td width="%1%" bgcolor="%2" style="font-size:6px">&nbsp;</td>)")
                  .arg(QString::number(percent), theme.colorOf(fill).name());
    };
    return QStringLiteral(R"(<table width="100%" cellspacing="0"><tr>%1%2</tr></table>)")
        .arg(cell(filled, color), cell(100 - filled, ColorRole::Line));
}

} // namespace lightcone::pages::lesson
