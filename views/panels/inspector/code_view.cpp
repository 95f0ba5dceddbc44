#include "views/panels/inspector/code_view.h"

#include "views/common/theme/text.h"

#include <QRegularExpression>
#include <QSyntaxHighlighter>

namespace lightcone::panels::inspector {
namespace {

class CodeHighlighter final : public QSyntaxHighlighter
{
public:
    CodeHighlighter(const common::theme::Theme& theme, QTextDocument* document)
        : QSyntaxHighlighter(document)
        , m_theme(theme)
    {
    }

protected:
    void highlightBlock(const QString& line) override
    {
        using render::ColorRole;
        static const QRegularExpression parts(
            QStringLiteral("(//.*)|(\"(?:[^\"\\\\]|\\\\.)*\")|"
                           "\\b(if|else|for|while|switch|case|break|continue|return)\\b"));
        constexpr std::array colors{ColorRole::Text, ColorRole::Muted, ColorRole::Good,
                                    ColorRole::Strong};
        for (const auto& match : parts.globalMatch(line)) {
            setFormat(
                static_cast<int>(match.capturedStart()), static_cast<int>(match.capturedLength()),
                m_theme.colorOf(colors.at(static_cast<std::size_t>(match.lastCapturedIndex()))));
        }
    }

private:
    const common::theme::Theme& m_theme;
};

} // namespace

CodeView::CodeView(const common::theme::Theme& theme, QWidget* parent)
    : QPlainTextEdit(parent)
    , m_theme(theme)
{
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setLineWrapMode(QPlainTextEdit::NoWrap);
    setFont(theme.font(render::Typeface::Data, common::theme::FontSize::body));
    connect(&theme, &common::theme::Theme::changed, new CodeHighlighter(theme, document()),
            &QSyntaxHighlighter::rehighlight);
}

void CodeView::showEvent(QShowEvent* event)
{
    QPlainTextEdit::showEvent(event);
    centerCursor();
}

void CodeView::showLocation(const session::RuleSourceLocation& location)
{
    setPlainText(q(location.text));
    QTextEdit::ExtraSelection highlighted;
    highlighted.cursor =
        QTextCursor(document()->findBlockByNumber(static_cast<int>(location.line) - 1));
    highlighted.format.setBackground(m_theme.colorOf(render::ColorRole::Calm, 0.2));
    highlighted.format.setProperty(QTextFormat::FullWidthSelection, true);
    setExtraSelections({highlighted});
    setTextCursor(highlighted.cursor);
    centerCursor();
}

} // namespace lightcone::panels::inspector
