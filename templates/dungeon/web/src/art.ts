// The palette and the sprites. Each letter is a pixel, and the outline is added by code.

export const PALETTE: Record<string, string> = {
    k: '#16121f', D: '#272a45', d: '#3c4468', G: '#5c6a8c', g: '#8f9db8', l: '#c6d0e0', w: '#ffffff',
    m: '#40262f', N: '#74403a', n: '#b4714c', S: '#cc8e6c', s: '#f0bf9a', t: '#efdcb4',
    R: '#9e2839', r: '#e8434b', o: '#f77a2a', y: '#fcb23c', Y: '#ffe872',
    F: '#245a44', E: '#3f8f4c', e: '#72cf56', B: '#1c4f92', b: '#2496dc', c: '#6cecf5', P: '#5c3478', p: '#b45cc8'
};

const ART = {
    KNIGHT: `....rrr.....  ...rRrr.....  ..RR.ll.....  ...lllllg...  ..llwlllll..  ..lllkkkkk..  ..lllllklg..
        ...gggggg...  .llBbbybbll.  .lgBbyyybgl.  .GgBbbybbgG.  ...NNNyNN...  ...BbbBbb...  ...gg..gg...
        ...GGG.GGG..`,
    RANGER: `............  ....EEE..r..  ...EeeeEr...  ..EeeeeeeE..  .FEEEEEEEEE.  ..oosssss...  ..ossksks...
        ..oosssss...  .FEEeeeNE...  .FEEeeNeEs..  .FsEeNeeE...  .F.NNNyNN...  ...EEEEEE...  ...NN..NN...
        ...mmm.mmm..`,
    MAGE: `...pp.......  ....ppp.....  ....pppP....  ...ppYppP...  ...yyyyyy...  PPppppppppPP  ..llsksks...
        ..lllssss...  ..PplwwwlP..  .PPpplwlpPs.  .sPppplppP..  ..PyyyyyyP..  ..PppppppP..  ..PppppppP..
        ...mm..mm...`,
    CLERIC: `....YYYY....  ............  ....wwww....  ...wwwwwwl..  ..lwyyyyyw..  ..lwsksksw..  ..lwsssssw..
        ..llwwwwll..  ..lwwwywwl..  .llwwyyywls.  .slwwwywwl..  ..lwwwywwl..  ..lwwwwwwl..  ..yyyyyyyy..
        ...nn..nn...`,
    SMITH: `....ssss....  ...ssssss...  ...sksksS...  ...osssso...  ...oooooo...  .ssNooooNss.  ssSNNooNNSss
        ss.NNNNNN.ss  ss.NnnnnN.ss  ...NnnnnN...  ...NNNNNN...  ...dd..dd...  ..mmm..mmm..`,
    SLIME: `.....eeee.....  ...eeeeeeee...  ..eewweeeeeE..  .eeeweeeeeeeE.  .eeeeekeeekeE.  eeeeeekeeekeEE
        eeeeeeeeeeeeEE  EeeeeeeFFFeEEE  EEEeeeeeeEEEEF  .FEEEEEEEEEFF.`,
    BAT: `p....p..p....p  pp...pppp...pp  pPp.pYppYp.pPp  pPPppppppppPPp  pPPPPpwwpPPPPp  .P.P..pp..P.P.`,
    ARCHER: `...tttttt...  ..twtttttt..  ..tttkrtkr..  ..tttkktkk..  ...ttttkt...  ....tStSt...  ..RRRRRRR...
        .R.ttStt.t..  .R.SSSSS.t..  ...ttStt....  ....SSS.....  ...t...t....  ...t...t....  ...tt..tt...`,
    BRUTE: `..t..........t....  ..tt.rrrrrr.tt....  ...trrrrrrrrt.....  ....rrRYrrRYr.....  ....rrrrrrrrr.....
        ..GgRrwkkkwrRgG...  .GgggRrrrrrRgggG..  .GGGrrRRRRRrrGGG..  rrrRrrrrrrrrrRrrr.  rrR.rrrSSSrrr.Rrr.
        rrR.RrSSSSSrR.Rrr.  GGG.RrrSSSrrR.GGG.  rrr.NNNNyNNNN.rrr.  rrr.NNNNNNNNN.rrr.  ....RRR...RRR.....
        ...RRRR...RRRR....`,
    LICH: `.....y..y..y......c.  .....yy.y.yy.....cwc  .....yyyryyy.....ccc  ....PtttttttP....yNy
        ...PPtttttttPP....N.  ...PPkcktkckPP....N.  ...PPkkktkkkPP....N.  ...PPPttkttPPP....N.
        .yyyPPtStStPPyyy..N.  yyppyPPPPPPPyppyy.N.  PppppPyPPPyPppppPttt  PppPppPycyPppPppP.N.
        PppPpppPyPpppPPP..N.  .ttPpppPyPpppP....N.  .t.PpppPyPpppP....N.  ...PpppPyPpppP....N.
        ..PPpppPyPpppPP...N.  ..PppppPyPppppP...N.  .PPpPppPyPppPpPP..N.  .P.P.PP.P.PP.P.P....`,
    sword: '..y.........  NNywwwwwwww.  NNylllllllll  ..y.........',
    bow: 'nn..  l.n.  l..n  l..n  l..y  l..n  l..n  l.n.  nn..',
    staff: '.........yo.  NNNNNNNNyoYo  .........yo.',
    mace: '.......Y..  ......YwY.  nnnnnnywwY  ......YwY.  .......Y..',
    ARROW: 'rr.....l.  .nnnnnnww  rr.....l.',
    FIREBALL: '...ooo..  roooyYo.  .royYwYo  roooyYo.  ...ooo..',
    LIGHT: '...YY..  YYYwwY.  .YwwwwY  YYYwwY.  ...YY..',
    BONE: 'rr...rr  .rwwwr.  rr...rr',
    CURSE: '.rrr.  rpwpr  rwwwr  rpwpr  .rrr.',
    coin: '.YYy.  YwYyy  YYyYo  YYyYo  .yoo.',
    heart: '.rr.rr.  rwrrrrR  rrrrrrR  .rrrrR.  ..rrR..  ...R...',
    flame: '..o..  .oo..  .oyo.  oyYyo  oYwYo  .yYy.',
    grave: '..llll..  .llllgg.  .llGlgg.  .lGGGgg.  .llGlgg.  .llGlgg.  .llllgg.  EEFEEFEE',
    anvil: 'llllllllll..  .gggggggggll  ...GGGGG....  ....GGG.....  ..ddddddd...  ..NNNNNNN...',
    board: `.NNNNNNNNNNNNNN.  NnnnnnnnnnnnnnnN  NntttnYYYYnttnnN  NntGtnyYYyntGtnN  NntttnnyynntttnN
        NntGtnnyynntGtnN  NntttnyyyynnttnN  NnnnnnnnnnnnnnnN  .NNNNNNNNNNNNNN.  ..N..........N..  ..N..........N..
        ..m..........m..`,
    shrine: `....cc....  ...cwcb...  ..cwccbb..  ..cccbbB..  ...cbbB...  ....bB....  ..........  .llllllgg.
        ...lggG...  ...lggG...  .lllgggGG.`,
    lamp: '.ddd.  dYwYd  dYYYd  .ddd.  ..d..  ..d..  ..d..  ..d..  ..d..  ..d..  ..d..  .dGd.',
    fountain: `........cwc........  ......ccwwwcc......  .....cc.cwc.cc.....  .....c..lgG..c.....
        ...lllllllgggggG...  ...cbbccbbbcbbbc...  ...llllllggggggG...  ....llllgggggGG....  ......llgggGG......
        ........lgG........  ........lgG........  .......llggG.......  .....llllgggGG.....  ...cwllllgggGGcc...
        ....ccwcccccwcc....`,
    armor: '.ll...ll.  lwllllllg  lllwlllgg  ..lwllg..  ..llllg..  ..NNyNN..  ..lgggG..',
    charm: '.y...y.  y.....y  y.....y  .y...y.  ..ycy..  ..cwb..  ..cbB..  ...B...',
    scroll: 'nttttttn.  .tttrtrt.  .ttttrtt.  .tNtrtrt.  .ttNtttt.  .nttttttn',
    bolt: '...YY.  ..YY..  .YYYYY  ...Yy.  ..Yy..  .Yy...  .y....',
    fang: 'RRRRRRR  ww.R.ww  wl...wl  wl...wl  w.....w  r......  r.....r',
    0: 'www w.w w.w w.w www', 1: '.w. ww. .w. .w. www', 2: 'www ..w www w.. www', 3: 'www ..w .ww ..w www',
    4: 'w.w w.w www ..w ..w', 5: 'www w.. www ..w www', 6: 'www w.. www w.w www', 7: 'www ..w .w. .w. .w.',
    8: 'www w.w www w.w www', 9: 'www w.w www ..w www'
};

export type Art = keyof typeof ART;

export function newCanvas(width: number, height: number): CanvasRenderingContext2D {
    return Object.assign(document.createElement('canvas'), { width, height })
        .getContext('2d', { willReadFrequently: true }) as CanvasRenderingContext2D;
}

/** @param isFlash true for the white shape that shows a hit. */
export function paint(art: Art, isFlash = false): HTMLCanvasElement {
    const rows = ART[art].split(/\s+/);
    const pen = newCanvas(rows[0].length + 2, rows.length + 2);
    for (const [dx, dy] of [[0, 1], [2, 1], [1, 0], [1, 2], [1, 1]]) {
        rows.forEach((row, y) => [...row].forEach((letter, x) => {
            if (letter !== '.') {
                pen.fillStyle = isFlash ? PALETTE.w : PALETTE[dx === 1 && dy === 1 ? letter : 'k'];
                pen.fillRect(x + dx, y + dy, 1, 1);
            }
        }));
    }
    return pen.canvas;
}
